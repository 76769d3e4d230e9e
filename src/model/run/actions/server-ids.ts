// Lets authors write a server's name wherever its ID is expected.
import { asPattern } from '#helpers';
import type { Plan } from '../../core/scenario/plan.ts';

type Named = readonly { readonly id: string; readonly name: string }[];

export interface ServerNameContext extends Pick<Plan, 'parts'> {
  readonly scenario: { readonly nodes?: Named; readonly groups?: Named };
}

/** Returns the nodes, and the groups that have a computer name, as a clustered mailbox server does. */
export const serversOf = ({ nodes = [], groups = [] }: ServerNameContext['scenario']): Named => [
  ...nodes,
  ...groups.filter(
    ({ name }) => !name.includes(' ') && groups.filter((other) => other.name === name).length === 1,
  ),
];

/**
 * Replaces server names with IDs in a list of arguments, including those in a longer ID, such as
 * `YORK-A.public`. A name is left alone if it is also an ID, or if several servers have it.
 */
export function withServerIds({ parts, scenario }: ServerNameContext, text: string): string {
  const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();
  const isId = (word: string): boolean => Object.keys(parts).some((id) => isSame(id, word));
  return serversOf(scenario)
    .filter(
      ({ id, name }) =>
        name !== id &&
        !scenario.nodes?.some((other) => other.id !== id && isSame(other.name, name)),
    )
    .toSorted((a, b) => b.name.length - a.name.length)
    .reduce((result, { id, name }) => {
      const pattern = String.raw`(?<![^\s,])(|[^\s,]+\.)${asPattern(name)}(|\.[^\s,]+)(?![^\s,])`;
      return result.replaceAll(new RegExp(pattern, 'gi'), (word, before: string, after: string) =>
        isId(word) ? word : before + id + after,
      );
    }, text);
}
