// Translates between server IDs and the names that an author writes and reads.
import { asPattern } from '#helpers';
import { serversOf, withServerIds, type ServerNameContext } from '../run/actions/server-ids.ts';
import { isWordLikeId } from '../core/wording/server-names.ts';

/**
 * Replaces server IDs with names in a message for an author. Unlike `withServerNames`, it includes
 * actions and longer IDs, such as `NODE1.public`, so it uses only names that can be typed back in.
 */
export function withAuthorNames(context: ServerNameContext, text: string): string {
  const servers = serversOf(context.scenario).filter(
    ({ id, name }) => !isWordLikeId(id) && withServerIds(context, name) === id,
  );
  // Names are matched too, so that an ID inside a name is left alone.
  const words = servers
    .flatMap(({ id, name }) => [id, name])
    .toSorted((a, b) => b.length - a.length);
  return text.replaceAll(
    new RegExp(String.raw`(?<![\w-])(?:${words.map(asPattern).join('|')})(?![\w-])`, 'g'),
    (word) => servers.find(({ id }) => id === word)?.name ?? word,
  );
}

const SERVER_KEY = /^(?:subject|node|server|on|parts|without-vote|owner|\w+-owners)$/;

/** Replaces server names with IDs in the keys of a scenario file that refer to a server. */
export function resolveServerNames(context: ServerNameContext, data: unknown, key = ''): unknown {
  if (typeof data === 'string') return SERVER_KEY.test(key) ? withServerIds(context, data) : data;
  if (Array.isArray(data)) return data.map((item) => resolveServerNames(context, item, key));
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, resolveServerNames(context, value, name)]),
  );
}
