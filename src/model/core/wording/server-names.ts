// Messages are written with server IDs. This module puts the author's names in their place.
import { asPattern } from '#helpers';
import type { Plan } from '../scenario/plan.ts';

/** True if an ID, such as `primary`, `A` or `2`, could also be a word or a number in a sentence. */
export const isWordLikeId = (id: string): boolean =>
  /^(?:[A-Z]?[a-z-]*|[A-Z]{2,3}|[\d.]+)$/.test(id);

/** Matches an action that a message quotes for the reader to type, such as `power-on NODE1`. */
const QUOTED_ACTION = '`[^`]+`';

/** Applies `change` to each phrase in plain data. A single word is an ID or a keyword. */
function mapPhrases(value: unknown, change: (phrase: string) => string): unknown {
  if (typeof value === 'string') return value.includes(' ') ? change(value) : value;
  if (Array.isArray(value)) return value.map((item) => mapPhrases(item, change));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      key === 'action' || key === 'id' ? item : mapPhrases(item, change),
    ]),
  );
}

/**
 * Replaces server IDs with names in a phrase, or in every phrase of a view. IDs that stand alone and
 * action text are unchanged. Applying it twice changes nothing more, even if a name contains an ID.
 */
export function withServerNames<View>({ scenario }: Plan, view: View): View {
  const renamed = scenario.nodes.filter(({ id, name }) => name !== id && !isWordLikeId(id));
  if (renamed.length === 0) return view;
  const names = new Map([
    ...renamed.map(({ id, name }) => [id, name] as const),
    ...scenario.nodes.map(({ name }) => [name, name] as const),
  ]);
  const words = [...names.keys()].toSorted((a, b) => b.length - a.length);
  const pattern = new RegExp(
    String.raw`${QUOTED_ACTION}|(?<![\w.-])(?:${words.map(asPattern).join('|')})(?![.-]?\w)`,
    'g',
  );
  return mapPhrases(view, (phrase) =>
    phrase.replaceAll(pattern, (match) => names.get(match) ?? match),
  ) as View;
}
