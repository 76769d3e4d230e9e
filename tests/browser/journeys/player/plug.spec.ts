import type { Locator, Page } from '@playwright/test';
import { holdScripts } from '../../support/delay-scripts.ts';
import { findLabelProblems } from '../../support/diagram-labels.ts';
import { PlayerDriver } from '../../support/player.ts';
import { scrollToAndMeasure } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** One pointer, which the tests press, move and release. */
interface Pointer {
  press(at: Point): Promise<unknown>;
  move(to: Point): Promise<unknown>;
  release(): Promise<unknown>;
}

const mouseOf = ({ mouse }: Page): Pointer => ({
  press: ({ x, y }) => mouse.move(x, y).then(() => mouse.down()),
  move: ({ x, y }) => mouse.move(x, y),
  release: () => mouse.up(),
});

async function fingerOf(page: Page): Promise<Pointer> {
  const session = await page.context().newCDPSession(page);
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: Point[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints });
  return {
    press: (at) => send('touchStart', at),
    move: (to) => send('touchMove', to),
    release: () => send('touchEnd'),
  };
}

const centreOf = (plug: Locator): Promise<Point> =>
  plug.locator('.plug-body').evaluate((body: SVGPathElement) => {
    const { e: x = 0, f: y = 0 } = body.getScreenCTM() ?? {};
    return { x: Math.round(x), y: Math.round(y) };
  });

/** Drags from the middle of a plug that has no cord. */
async function dragSmallPlug(pointer: Pointer, plug: Locator, dx: number, dy = 0): Promise<void> {
  const { x, y, width, height } = await scrollToAndMeasure(plug.locator('.plug-badge'));
  await holdAt(pointer, { x: x + width / 2, y: y + height / 2 }, dx, dy);
  await pointer.release();
}

/** Takes hold of a plug and moves it, without releasing it. */
async function hold(pointer: Pointer, plug: Locator, dx: number, dy = 0): Promise<void> {
  await holdAt(pointer, await centreOf(plug), dx, dy);
}

async function holdAt(pointer: Pointer, { x, y }: Point, dx: number, dy: number): Promise<void> {
  await pointer.press({ x, y });
  for (const part of [0.25, 0.5, 0.75, 1])
    await pointer.move({ x: x + part * dx, y: y + part * dy });
}

async function drag(pointer: Pointer, plug: Locator, dx: number, dy = 0): Promise<void> {
  await hold(pointer, plug, dx, dy);
  await pointer.release();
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
    const pointerOf = async (page: Page) => (device === 'mouse' ? mouseOf(page) : fingerOf(page));

    test('a plug follows the pointer, and switches the power once each way', async ({ page }) => {
      const { player, first, second, actions } = await openHome(page);
      await player.ready();
      const pointer = await pointerOf(page);
      const seated = await centreOf(first);

      await test.step('a short drag springs back', async () => {
        await hold(pointer, first, 17);
        await expect.poll(() => centreOf(first)).toEqual({ ...seated, x: seated.x + 17 });
        await pointer.release();
        await expect.poll(() => centreOf(first)).toEqual(seated);
        expect(await actions()).toEqual([]);
        expect(await hintOf(first)).toContain('Pull me');
      });

      await test.step('the power fails while the plug is still held', async () => {
        await hold(pointer, first, 80, -10);
        await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'false');
        await expect.poll(() => centreOf(first)).toEqual({ x: seated.x + 80, y: seated.y - 10 });
        await pointer.release();
        expect(await hintOf(first)).toBe('none');
      });

      await test.step('the other plug comes out to the left during the run', async () => {
        await player.button('Pause').press('Enter');
        await drag(pointer, second, -80);
        await expect(second).toHaveAttribute('data-plug', 'out');
      });

      await drag(pointer, first, -80);
      await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'true');
      await expect.poll(() => centreOf(first)).toEqual(seated);
      expect(await actions()).toEqual(['power-off NODE1', 'power-off NODE2', 'power-on NODE1']);
      expect(await page.evaluate(() => String(getSelection()))).toBe('');
    });

    test('a press that slips a few pixels is a click', async ({ page }) => {
      const { player, first, actions } = await openHome(page);
      await player.ready();
      await drag(await pointerOf(page), first, 8, 3);
      await expect(first).toHaveAttribute('data-plug', 'out');
      expect(await actions()).toEqual(['power-off NODE1']);
    });

    test('a drag switches a small plug once, and opens no menu', async ({ page }) => {
      await page.goto('articles/standby-continuous-replication/');
      const player = new PlayerDriver(page, 'scr');
      await player.ready();
      const pointer = await pointerOf(page);
      await dragSmallPlug(pointer, player.plug, -60);
      await expect(player.plug).toHaveAttribute('data-plug', 'out');
      await expect(player.partMenu).toBeHidden();
      await player.plug.press('Enter');
      await expect(player.plug).toHaveAttribute('data-plug', 'in');

      await test.step('upwards, a mouse pulls the plug and a finger scrolls', async () => {
        const second = player.diagram.locator('[data-plug]').last();
        await dragSmallPlug(pointer, second, -12, -100);
        await expect(second).toHaveAttribute('data-plug', device === 'mouse' ? 'out' : 'in');
      });
    });

    test('a drag before hydration counts as a click', async ({ page }) => {
      const releaseScripts = await holdScripts(page, 'HomeDemoIsland');
      const { player, first } = await openHome(page);
      await drag(await pointerOf(page), first, 250);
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
    await drag(await fingerOf(page), first, 0, -200);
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
  await page.goto('embed/scc-two-nodes/');
  const player = new PlayerDriver(page, 'scc-two-nodes');
  await player.ready();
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
