import type { Frame } from '#presentation';

/**
 * Returns the style that holds a moving resource group back from its new owner, in columns. Only a
 * live diagram gets one: the Content Security Policy forbids style attributes in built pages.
 */
export function moveOffsetOf(
  { groupMove, clusteredServer }: Frame,
  isLive: boolean,
): Record<string, number> | undefined {
  if (!isLive || !groupMove || groupMove.progress === 1) return undefined;
  return {
    '--offset': Math.sign(groupMove.from - clusteredServer.ownerIndex) * (1 - groupMove.progress),
  };
}
