import type { Locator, Page } from '@playwright/test';
import { holdScripts } from '../../support/delay-scripts.ts';
import { findLabelProblems } from '../../support/diagram-labels.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPlayer, PlayerDriver } from '../../support/player.ts';
import { scrollToAndMeasure } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns a mouse, or a finger if the page has a touch screen. */
async function pointerOf(page: Page) {
  const { mouse } = page;
  const session = await page.context().newCDPSession(page);
  const hasTouch = await page.evaluate(() => navigator.maxTouchPoints > 0);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: Point[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints });
  const release = () => (hasTouch ? touch('touchEnd') : mouse.up());
  /** Takes hold of a plug, or of a point, and moves it without releasing it. */
  async function hold(target: Locator | Point, dx: number, dy = 0): Promise<void> {
    const { x, y } = 'x' in target ? target : await centreOf(target);
    await (hasTouch ? touch('touchStart', { x, y }) : mouse.move(x, y).then(() => mouse.down()));
    for (const part of [0.25, 0.5, 0.75, 1]) {
      const to = { x: x + part * dx, y: y + part * dy };
      await (hasTouch ? touch('touchMove', to) : mouse.move(to.x, to.y));
    }
  }
  async function drag(target: Locator | Point, dx: number, dy = 0): Promise<void> {
    await hold(target, dx, dy);
    await release();
  }
  return { hold, release, drag };
}

const centreOf = (plug: Locator): Promise<Point> =>
  plug.locator('.plug-body').evaluate((body: SVGPathElement) => {
    const { e: x = 0, f: y = 0 } = body.getScreenCTM() ?? {};
    return { x: Math.round(x), y: Math.round(y) };
  });

/** Returns the middle of a plug that has no cord. */
async function badgeOf(plug: Locator): Promise<Point> {
  const { x, y, width, height } = await scrollToAndMeasure(plug.locator('.plug-badge'));
  return { x: x + width / 2, y: y + height / 2 };
}

/** Opens the home page, and records the action of each click that reaches a plug's button. */
async function openHome(page: Page) {
  await page.goto('./', { waitUntil: 'domcontentloaded' });
  const id = await page.locator('[data-simulation]').first().getAttribute('data-simulation');
  const player = new PlayerDriver(page, id ?? '');
  const clicks = await player.diagram.evaluateHandle((diagram) => {
    const actions: unknown[] = [];
    for (const plug of diagram.querySelectorAll<HTMLElement>('[data-plug]'))
      plug.addEventListener('click', () => actions.push(plug.dataset['press']));
    return actions;
  });
  const second = player.diagram.locator('[data-plug]').last();
  return { player, first: player.plug, second, actions: () => clicks.jsonValue() };
}

const hintOf = (plug: Locator): Promise<string> =>
  plug.evaluate((button) => getComputedStyle(button, '::before').content);

for (const device of ['mouse', 'finger'] as const)
  test.describe(`With a ${device} @desktop`, () => {
    test.use(device === 'finger' ? { hasTouch: true, viewport: { width: 820, height: 1180 } } : {});

    test('a plug follows the pointer, and switches the power once each way', async ({ page }) => {
      const { player, first, second, actions } = await openHome(page);
      await player.ready();
      const pointer = await pointerOf(page);
      const seated = await centreOf(first);

      await test.step('a short drag springs back', async () => {
        await pointer.hold(first, 17);
        await expect.poll(() => centreOf(first)).toEqual({ ...seated, x: seated.x + 17 });
        await pointer.release();
        await expect.poll(() => centreOf(first)).toEqual(seated);
        expect(await actions()).toEqual([]);
        expect(await hintOf(first)).toContain('Pull me');
      });

      await test.step('the power fails while the plug is still held', async () => {
        await pointer.hold(first, 80, -10);
        await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'false');
        await expect.poll(() => centreOf(first)).toEqual({ x: seated.x + 80, y: seated.y - 10 });
        await pointer.release();
        expect(await hintOf(first)).toBe('none');
      });

      await test.step('the other plug comes out to the left during the run', async () => {
        await player.button('Pause').press('Enter');
        await pointer.drag(second, -80);
        await expect(second).toHaveAttribute('data-plug', 'out');
      });

      await pointer.drag(first, -80);
      await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'true');
      await expect.poll(() => centreOf(first)).toEqual(seated);
      expect(await actions()).toEqual(['power-off NODE1', 'power-off NODE2', 'power-on NODE1']);
      expect(await page.evaluate(() => String(getSelection()))).toBe('');
    });

    test('a press that slips a few pixels is a click', async ({ page }) => {
      const { player, first, actions } = await openHome(page);
      await player.ready();
      await (await pointerOf(page)).drag(first, 8, 3);
      await expect(first).toHaveAttribute('data-plug', 'out');
      expect(await actions()).toEqual(['power-off NODE1']);
    });

    test('a drag switches a small plug once, and opens no menu', async ({ page }) => {
      const player = await loadPlayer(page, `${fixture('standby-server')}#scr`, 'scr');
      const pointer = await pointerOf(page);
      await pointer.drag(await badgeOf(player.plug), -60);
      await expect(player.plug).toHaveAttribute('data-plug', 'out');
      await expect(player.partMenu).toBeHidden();
      await player.plug.press('Enter');
      await expect(player.plug).toHaveAttribute('data-plug', 'in');

      await test.step('upwards, a mouse pulls the plug and a finger scrolls', async () => {
        const second = player.diagram.locator('[data-plug]').last();
        await pointer.drag(await badgeOf(second), -12, -100);
        await expect(second).toHaveAttribute('data-plug', device === 'mouse' ? 'out' : 'in');
      });
    });

    test('a drag before hydration counts as a click', async ({ page }) => {
      const releaseScripts = await holdScripts(page, 'HomeDemoIsland');
      const { player, first } = await openHome(page);
      await (await pointerOf(page)).drag(first, 250);
      await expect(first).toHaveAttribute('aria-busy', 'true');
      releaseScripts();
      await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'false');
    });
  });

test.describe('On a tablet @desktop', () => {
  test.use({ hasTouch: true, viewport: { width: 820, height: 1180 } });

  test('a vertical swipe on a plug scrolls the page, and a tap pulls it', async ({ page }) => {
    const { player, first, actions } = await openHome(page);
    await player.ready();
    await first.tap();
    await expect(first).toHaveAttribute('data-plug', 'out');
    await (await pointerOf(page)).drag(first, 0, -200);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    expect(await actions()).toEqual(['power-off NODE1']);
  });
});

test('Enter and the buttons move the plug, and a reset puts it back @desktop', async ({ page }) => {
  const { player, first } = await openHome(page);
  await player.ready();
  const seated = await centreOf(first);
  const expectPlug = async (position: 'in' | 'out'): Promise<void> => {
    await expect(first).toHaveAttribute('data-plug', position);
    const pull = expect.poll(async () => (await centreOf(first)).x - seated.x);
    await (position === 'in' ? pull.toBe(0) : pull.toBeGreaterThan(40));
  };
  await player.mainButton.press('Enter');
  await expectPlug('out');
  await first.press('Enter');
  await expectPlug('in');
  await first.press('Enter');
  await expectPlug('out');
  await player.button('Reset').press('Enter');
  await expectPlug('in');
});

test('A cord keeps clear of the backup tape in an area of any size @desktop', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page, 'embed/scc-two-nodes/');
  await player.part('E').press('Enter');
  await player.partMenu.locator('[data-action="fail E"]').press('Enter');
  await player.diagram.locator('[data-plug]').last().press('Enter');
  await expect(player.diagram.locator('.tape')).toBeVisible();
  for (const width of [590, 760, 1100])
    for (const height of [300, 384, 516]) {
      await player.root.locator('.diagram-area').evaluate((area, size) => {
        area.style.cssText = `position: fixed; container: diagram / size; ${size}`;
      }, `width: ${width}px; height: ${height}px`);
      await expect(player.diagram.locator('.power-cord:visible')).toHaveCount(height < 384 ? 1 : 2);
      expect(await findLabelProblems(player.diagram), `${width} × ${height}`).toEqual([]);
    }
});
