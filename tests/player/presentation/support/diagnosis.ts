// Reads the diagnosis behind an ending, so that a test does not depend on its wording.
import { diagnosisAt } from '../../../../src/player/presentation/ending/diagnosis/diagnose.ts';
import type { Diagnosis, Statement } from '../../../../src/player/presentation/ending/statement.ts';
import { press, startOf, take, type Position, type Stop } from './playthrough.ts';

export const diagnosisOf = ({ run, at }: Position): Diagnosis => diagnosisAt(run.execution, at);

/** Returns the IDs of the parts that a statement is about. */
export function partsIn(statement: Statement): readonly string[] {
  if ('faults' in statement) return statement.faults.map(({ part }) => part);
  if ('fault' in statement) return [statement.fault.part];
  if ('actions' in statement) return statement.actions.flatMap(({ part }) => part ?? []);
  if ('parts' in statement) return statement.parts;
  if ('part' in statement) return [statement.part];
  return 'node' in statement ? [statement.node] : [];
}

/** Returns a line for each statement, with its ID and its parts. */
export const idsOf = (list: readonly Statement[] = []): readonly string[] =>
  list.map((statement) => [statement.id, ...partsIn(statement)].join(' '));

/** Presses actions that are separated by semicolons. `next` and `alternative` select those buttons. */
export function afterPresses(scenario: string, presses: string): Stop {
  const [first = '', ...others] = presses.split('; ');
  return others.reduce(
    (stop, text) =>
      text === 'next' || text === 'alternative' ? take(stop, stop.ending[text]) : press(stop, text),
    press(startOf(scenario), first),
  );
}
