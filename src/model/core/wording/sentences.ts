// Turns clauses into sentences without changing the spelling of the scenario's names.
import { capitalised } from '#helpers';
import type { Plan } from '../scenario/plan.ts';

/** A name such as `mail` or `the array` reads as ordinary words. */
const startsWithPlainWord = (name: string): boolean => /^[a-z]*(?: |$)/.test(name);

/** True if a clause starts with the name of a server, a group or a piece of hardware. */
function startsWithName({ scenario, parts, resources }: Plan, clause: string): boolean {
  const { nodes, groups, feeds, switches, arrays, networks } = scenario;
  const isAtStart = (name: string): boolean =>
    clause.startsWith(name) && !/^[\w-]/.test(clause.slice(name.length));
  const otherNames = [
    ...Object.keys(parts).filter((id) => !(id in resources)),
    ...[...groups, ...feeds, ...switches, ...arrays, ...networks].map(({ name }) => name),
  ];
  return (
    nodes.some(({ id, name }) => isAtStart(id) || isAtStart(name)) ||
    otherNames.some((name) => isAtStart(name) && !startsWithPlainWord(name))
  );
}

/** Capitalises a clause, unless it starts with a name such as `sql02` or `feed-1`. */
export function sentenceCase(plan: Plan, clause: string): string {
  const text = capitalised(clause);
  return text === clause || startsWithName(plan, clause) ? clause : text;
}

/** Turns a clause into a sentence, with its full stop. */
export const sentence = (plan: Plan, clause: string): string => `${sentenceCase(plan, clause)}.`;
