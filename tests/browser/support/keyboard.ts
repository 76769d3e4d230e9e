import type { Locator, Page } from '@playwright/test';
import { expect } from './test.ts';

/** Higher than the number of tab stops in any article. */
const MAX_STOPS = 500;

/** Presses Tab, or the given key, until the element has focus. */
export async function tabTo(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  const element = await target.elementHandle();
  for (let presses = 0; presses < MAX_STOPS; presses += 1) {
    await page.keyboard.press(key);
    if (await page.evaluate((expected) => document.activeElement === expected, element)) return;
  }
  throw new Error(`${MAX_STOPS} presses of ${key} do not reach ${target.toString()}`);
}

export interface TabStop {
  readonly name: string;
  /** True if the element has a focus outline and is inside the viewport. */
  readonly visible: boolean;
}

/** Returns the focused element's tab stop, or null if focus has left the page. */
export async function currentStop(page: Page): Promise<TabStop | null> {
  return page.evaluate(() => {
    const element = document.activeElement;
    if (!element || element === document.body) return null;
    const style = getComputedStyle(element);
    // A slider's input is transparent, so the stroke of its drawn handle is the outline.
    const handle = element.closest('.figure-slider')?.querySelector('.slider-handle');
    const hasOutline = handle
      ? getComputedStyle(handle).stroke !== 'none'
      : style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) >= 2;
    const { top, bottom, left, right, width, height } = element.getBoundingClientRect();
    const isInViewport = top < innerHeight && bottom > 0 && left < innerWidth && right > 0;
    const label = element.getAttribute('aria-label') ?? element.textContent ?? '';
    const name = `${element.tagName.toLowerCase()} ${label.replaceAll(/\s+/g, ' ').trim()}`;
    return { name, visible: hasOutline && isInViewport && width > 0 && height > 0 };
  });
}

/** Presses Tab until focus leaves the page and returns every tab stop. */
export async function collectTabStops(page: Page): Promise<readonly TabStop[]> {
  const stops: TabStop[] = [];
  for (let presses = 0; presses < MAX_STOPS; presses += 1) {
    await page.keyboard.press('Tab');
    const stop = await currentStop(page);
    if (!stop) return stops;
    stops.push(stop);
  }
  throw new Error(`the focus never leaves the page; last: ${stops.at(-1)?.name ?? ''}`);
}

export function expectFocusAlwaysVisible(stops: readonly TabStop[]): void {
  expect(stops.filter(({ visible }) => !visible).map(({ name }) => name)).toEqual([]);
}
