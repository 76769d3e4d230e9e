import type { Frame } from '#presentation';

/**
 * Returns the style that holds a moving resource group back from its new owner, in columns. Only a
 * live diagram gets one: in built HTML, each style attribute adds a hash to the security policy.
 */
export function moveOffsetOf(
  { groupMove, clusteredServer }: Frame,
  isLive: boolean,
): Record<string, number> | undefined {
  if (!isLive || !groupMove || groupMove.progress === 1) return undefined;
  const columns = groupMove.from < 0 ? -1 : groupMove.from - clusteredServer.ownerIndex;
  return { '--offset': columns * (1 - groupMove.progress) };
}
