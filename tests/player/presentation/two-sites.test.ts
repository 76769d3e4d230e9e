import { expect, test } from 'vitest';
import { executeReferencedRun } from '#authoring';

/** Returns the diagram's data a number of minutes into a scripted run of the two-site scenario. */
const frameAfterMinutes = (run: string, minutes: number) =>
  executeReferencedRun({ scenario: 'two-sites', run }).run.frameAt(60_200 + minutes * 60_000);

test('the failure of all hardware in a site is narrated as the loss of the site', () => {
  expect(frameAfterMinutes('lose-the-first-site', 0).narratedEvent?.text).toBe(
    'You simulate a failure of the first site',
  );
});

test('split-brain is shown only if quorum is forced in one site while the other site is still running', () => {
  expect(frameAfterMinutes('force-without-need', 9).isSplit).toBe(false);
  expect(frameAfterMinutes('force-without-need', 15)).toMatchObject({
    isSplit: true,
    service: 'online',
  });
  expect(frameAfterMinutes('lose-the-first-site', 15).isSplit).toBe(false);
});
