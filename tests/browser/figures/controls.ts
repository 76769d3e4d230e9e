// Operates the controls of any figure by keyboard.
import type { Locator } from '@playwright/test';
import { currentStop } from '../support/keyboard.ts';
import { expect } from '../support/test.ts';
import { pressTool } from '../support/tools.ts';

interface Control {
  readonly name: string;
  /** The keys that operate it. A link or a text field has none. */
  readonly keys: readonly string[];
  /** True for the selected option of a group, which does nothing until another is selected. */
  readonly isSelected: boolean;
}

const controlsIn = (root: Locator): Locator =>
  root.locator(
    ':is(button, input, select, summary, a[href], [role="slider"], [tabindex="0"]):not(:disabled, [inert] *, .back-to-text, .visually-hidden):visible',
  );

const listControls = (root: Locator, except: string): Promise<Control[]> =>
  controlsIn(root).evaluateAll(
    (elements, excluded) =>
      elements.map((element) => {
        const keysBySelector = {
          [excluded]: [],
          '[type="range"], [role="slider"], select': ['Home', 'End'],
          '[type="radio"], [type="checkbox"]': ['Space'],
          'button, summary': ['Enter'],
        };
        const group = element.closest('[role="group"]')?.ariaLabel ?? '';
        const label = element.ariaLabel ?? (element.closest('label') ?? element).textContent;
        return {
          name: `${group} ${label}`.trim(),
          keys: Object.entries(keysBySelector).find(([kind]) => element.matches(kind))?.[1] ?? [],
          isSelected: element.matches('.segments [aria-pressed="true"], [type="radio"]:checked'),
        };
      }),
    // The first answer stands for all the answers to a question.
    `[aria-disabled="true"], .guess:not(:first-child), ${except}`,
  );

/** Expects Tab to reach each control with a visible focus indicator. */
export async function expectControlsReachable(root: Locator): Promise<void> {
  const reached = await root.evaluateHandle((element) => {
    element.tabIndex = -1;
    element.focus({ preventScroll: true });
    const focused = new Set<EventTarget | null>();
    element.addEventListener('focusin', ({ target }) => focused.add(target));
    return focused;
  });
  const findMissed = (): Promise<string[]> =>
    controlsIn(root).evaluateAll(
      (controls, focused) =>
        controls
          // Arrow keys move between the parts of a diagram, and between radio buttons.
          .filter((control) => !control.matches('.cluster-diagram [tabindex="-1"], [type="radio"]'))
          .filter((control) => !focused.has(control))
          .map(({ outerHTML }) => outerHTML),
      reached,
    );
  // The loop stops at the last control, because the focus in a paragraph would change the figure.
  for (let stops = 0; (await findMissed()).length > 0; stops += 1) {
    await root.page().keyboard.press('Tab');
    if ((await reached.evaluate(({ size }) => size)) === stops) break;
    expect(await currentStop(root.page()), 'the focus indicator').toMatchObject({ visible: true });
  }
  expect(await findMissed(), 'controls that Tab does not reach').toEqual([]);
}

/** Returns the markup of a figure without its row of settings. */
export const pictureOf = (root: Locator): Promise<string> =>
  root.evaluate((element) => {
    const copy = element.cloneNode(true) as Element;
    copy.querySelector('.figure-settings')?.remove();
    return copy.outerHTML;
  });

/**
 * Operates each control that a figure has now, and expects the figure to respond. `check` runs
 * after each key.
 */
export async function operateControls(
  root: Locator,
  check: (name: string) => Promise<void>,
  except = ':not(*)',
): Promise<void> {
  const controls = (await listControls(root, except)).filter(({ keys }) => keys.length > 0);
  for (const { name, keys } of controls.toSorted((a, b) => +a.isSelected - +b.isSelected)) {
    let current = await listControls(root, except);
    // An earlier control can remove this one, as an answer removes the other answers.
    if (!current.some((control) => control.name === name)) {
      await pressTool(root, 'Reset');
      current = await listControls(root, except);
    }
    const index = current.findIndex((control) => control.name === name);
    expect(index, `“${name}” is offered`).not.toBe(-1);
    if (current[index]?.isSelected || current[index]?.keys.length === 0) continue;
    await controlsIn(root).nth(index).focus();
    for (const key of keys) {
      const before = await pictureOf(root);
      await root.page().keyboard.press(key);
      // A slider can already be at its start.
      if (key !== 'Home')
        await expect
          .poll(async () => (await pictureOf(root)) !== before, `“${name}” works`)
          .toBe(true);
      const panel = root.locator('.popover');
      if (await panel.isVisible()) {
        await root.page().keyboard.press('Escape');
        await expect(panel).toBeHidden();
      }
      await check(`${key} on “${name}”`);
    }
  }
}
