import type { Locator } from '@playwright/test';
import { findLabelProblems } from '../support/diagram-labels.ts';
import { findHiddenLabels } from '../support/hidden-labels.ts';
import { fitProblemsOf } from '../support/pinned.ts';
import { expect } from '../support/test.ts';

/** Selects the part of a figure that holds its drawing. */
export const PICTURE = '.frame-picture, .cases, .draft-picture, .diagram-area, .cluster-diagram';

/** Returns a figure's mode and height, and the ways in which it overflows. */
const measure = (root: Locator, canGrow: boolean) =>
  root.evaluate((element, mayScroll) => {
    const selectorsByMode = {
      sheet: '[data-full-screen]',
      pinned: '[data-pinning] [data-pinned] *',
      stage: innerWidth > innerHeight ? '[data-on-stage] *' : ':not(*)',
    };
    const [mode = 'text'] =
      Object.entries(selectorsByMode).find(([, selector]) => element.matches(selector)) ?? [];
    const { top, bottom, left, right, height } = element.getBoundingClientRect();
    const problems = [element, ...element.querySelectorAll('.diagram-area')].flatMap((box) => {
      const hidden = Math.max(
        box.scrollWidth - box.clientWidth,
        mayScroll ? 0 : box.scrollHeight - box.clientHeight,
      );
      return hidden > 1 ? `.${box.classList[0]} overflows by ${hidden} px` : [];
    });
    if (left < -1 || right > innerWidth + 1 || document.documentElement.scrollWidth > innerWidth)
      problems.push('is wider than the window');
    if (!mayScroll && mode !== 'text' && (top < -1 || bottom > innerHeight + 1))
      problems.push('leaves the window');
    if (element.querySelector('.frame-verdicts[aria-hidden="true"]'))
      problems.push('is still busy');
    // The sheet of a figure that plays a run is as high as its narration needs.
    const keepsHeight = !mayScroll && !(mode === 'sheet' && element.querySelector('.playback'));
    return { mode, height: keepsHeight ? Math.round(height) : 0, problems };
  }, canGrow);

/**
 * Returns a check that a figure does not overflow, and that no label is clipped or overlaps another.
 * Unless it `canGrow`, the figure must also fit the window and keep one height in each mode. A brief
 * check leaves out the slow search for labels that another part paints over.
 */
export function fitCheckOf(
  root: Locator,
  canGrow = false,
  textCanWrap = false,
): (state: string, isBrief?: boolean) => Promise<void> {
  const heights = new Map<string, number>();
  const picture = root.locator(canGrow ? '.cluster-diagram' : PICTURE).first();
  const findProblems = async (isBrief: boolean): Promise<string[]> => {
    const { mode, height, problems } = await measure(root, canGrow);
    const firstHeight = heights.getOrInsert(mode, height);
    if (height !== firstHeight && !textCanWrap)
      problems.push(`is ${height} px high, not ${firstHeight} (${mode})`);
    if (mode === 'pinned')
      problems.push(...(await fitProblemsOf(root.locator('xpath=ancestor::figure'))));
    problems.push(...(await findLabelProblems(picture)));
    // Sticky bars pass over a figure that scrolls.
    return isBrief || canGrow ? problems : [...problems, ...(await findHiddenLabels(picture))];
  };
  return (state, isBrief = false) =>
    expect.poll(() => findProblems(isBrief), `the fit after ${state}`).toEqual([]);
}
