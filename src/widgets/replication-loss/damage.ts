// Applies a disk error and a permanent deletion to the active copy, and looks at the passive copy.
import { actionsOfScriptedRun, type Instant, type Plan } from '#model';
import { narrateRun, type CopySideView, type NarratedRun } from '#presentation';
import { SettingError } from '../figure-settings.ts';
import type { FigureText } from '../figure-text.ts';
import type { FigureVerdict } from '../verdict.ts';
import { copiesAt, localCopyOf } from './activation.ts';
import type { DamageSettings } from './settings.ts';

export const DAMAGE_TEXT: FigureText = {
  title: 'Which damage reaches the passive copy?',
  note: 'The squares are illustrative pages.',
};

export interface DamageState {
  readonly isActiveDamaged: boolean;
  readonly isPassiveDamaged: boolean;
  /** True if a log records the accident. */
  readonly isLogged: boolean;
  readonly verdict: FigureVerdict;
}

export interface Accident {
  readonly id: 'page' | 'deletion';
  readonly title: string;
  readonly moments: Readonly<Record<NonNullable<DamageSettings['moment']>, DamageState>>;
}

const WORDING = {
  page: {
    title: 'A disk error damages a page',
    active: 'The active copy is damaged',
    both: 'Both copies are damaged',
  },
  deletion: {
    title: 'A mailbox is permanently deleted',
    active: 'Gone from the active copy',
    both: 'Gone from both copies',
  },
} as const;

const isDamaged = ({ database: { disk, mailboxes } }: CopySideView): boolean =>
  disk.hasDamagedPage || mailboxes.some(({ isDeleted }) => isDeleted);

function accidentOf(id: Accident['id'], run: NarratedRun, replayedAt: Instant): Accident {
  const { start } = run.plan.scenario;
  const stateAt = (at: Instant): DamageState => {
    const [active, passive] = copiesAt(run, at);
    const isActiveDamaged = isDamaged(active);
    const isPassiveDamaged = isDamaged(passive);
    const isLogged = active.logs.some(({ deletions }) => deletions > 0);
    let verdict: FigureVerdict = { tone: 'online', text: 'Both copies are intact' };
    if (isPassiveDamaged) verdict = { tone: 'failed', text: WORDING[id].both };
    else if (at === replayedAt) verdict = { tone: 'online', text: 'The passive copy is intact' };
    else if (isActiveDamaged) verdict = { tone: 'failed', text: WORDING[id].active };
    return { isActiveDamaged, isPassiveDamaged, isLogged, verdict };
  };
  return {
    id,
    title: WORDING[id].title,
    moments: { before: stateAt(start - 1), accident: stateAt(start), replay: stateAt(replayedAt) },
  };
}

/** Follows both accidents until the log that was open at the time is replayed. Throws `SettingError`. */
export function simulateAccidents(plan: Plan): readonly Accident[] {
  const copy = localCopyOf(narrateRun({ plan, actions: [] }));
  const runAfter = (verb: string): NarratedRun =>
    narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: [`0s ${verb} ${copy.id}`] }) });
  const deletion = runAfter('purge-mailbox');
  const replayed = deletion.execution.occurrences.find(({ kind }) => kind === 'purge-replayed');
  if (!replayed)
    throw new SettingError(
      `the passive copy of scenario "${plan.scenario.id}" does not replay new logs; use a scenario in which it keeps up, such as lcr`,
    );
  return [
    accidentOf('page', runAfter('damage-page'), replayed.at),
    accidentOf('deletion', deletion, replayed.at),
  ];
}
