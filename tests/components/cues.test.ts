import { expect, onTestFinished, test, vi } from 'vitest';
import { forgetCues, measureCurrentCue } from '#components/article/stage/cues.ts';

const scene = (id: string, text = ''): string =>
  `<div class="scene"><div class="scene-figure"><figure id="${id}" class="simulation-figure"></figure></div>${text}</div>`;

test.each([
  ['', 'lcr'],
  ['<span data-selects-state="damage" data-do="{}"></span>', 'damage'],
])('an inline action after %j leaves %s on the stage', (marker, figure) => {
  const action = '<a class="do" data-selects-state="lcr" data-do="fail L">Fail the disk</a>';
  document.body.innerHTML = `<section class="with-stage">${scene('lcr')}${scene('damage', `<p>${marker}${action}</p>`)}</section>`;
  const boxes = Object.assign([new DOMRect()], { item: () => null });
  const spy = vi.spyOn(Element.prototype, 'getClientRects').mockReturnValue(boxes);
  // The simulated DOM cannot evaluate the query for a single column.
  const media = vi
    .spyOn(window, 'matchMedia')
    .mockReturnValue({ matches: false } as MediaQueryList);
  forgetCues();
  onTestFinished(() => {
    spy.mockRestore();
    media.mockRestore();
    forgetCues();
  });
  expect(measureCurrentCue()?.figure).toBe(figure);
});
