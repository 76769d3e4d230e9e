import { expectUsable } from '../../support/layout.ts';
import type { PlayerDriver } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

/** Checks that a player is usable. The returned function does so again, and checks that its height is unchanged. */
export async function watchLayout({ page, root }: PlayerDriver): Promise<() => Promise<void>> {
  // On a phone, the first action can open the player as a sheet, which has its own height.
  const firstHeights: Record<string, unknown> = {};
  const check = async (): Promise<void> => {
    await expectUsable(page, test.info().project);
    const { layout, heights } = await root.evaluate((player) => ({
      layout: player.role ?? 'in the page',
      heights: [player.clientHeight, player.querySelector('.diagram-area')?.clientHeight],
    }));
    expect(heights).toEqual((firstHeights[layout] ??= heights));
  };
  await check();
  return check;
}
