// Turns clauses into sentences without changing the spelling of the scenario's names.
import type { Plan } from '../scenario/plan.ts';
import { capitalised } from './names.ts';

/** True if a clause starts with a server, or with another part that is not named by a plain word. */
function startsWithName({ scenario, parts, allResources }: Plan, clause: string): boolean {
  const { nodes, groups, feeds, switches, arrays, networks } = scenario;
  const isAtStart = (name: string): boolean =>
    clause.startsWith(name) && !/^[\w-]/.test(clause.slice(name.length));
  const otherParts = [...groups, ...allResources, ...feeds, ...switches, ...arrays, ...networks];
  return (
    nodes.some(({ id, name }) => isAtStart(id) || isAtStart(name)) ||
    [...Object.keys(parts), ...otherParts.map(({ name }) => name)].some(
      (name) => isAtStart(name) && !/^[a-z]*(?: |$)/.test(name),
    )
  );
}

/** Capitalises a clause, unless it starts with a name such as `sql02` or `feed-1`. */
export function sentenceCase(plan: Plan, clause: string): string {
  const text = capitalised(clause);
  return text === clause || startsWithName(plan, clause) ? clause : text;
}

/** Turns a clause into a sentence, with its full stop. */
export const sentence = (plan: Plan, clause: string): string => `${sentenceCase(plan, clause)}.`;
