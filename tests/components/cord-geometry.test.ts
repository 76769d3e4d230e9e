import { expect, test } from 'vitest';
import {
  cordPath,
  LOOSE,
  makesContact,
  poseOf,
  SEATED,
  withinReach,
} from '#components/shared/diagram/parts/power/cord-geometry.ts';

const INLET = { x: 185, y: 0 };

/** Returns the two ends of the cord, with the first one in the plug's own coordinates. */
function endsOf(pull: typeof SEATED) {
  const numbers = cordPath(pull, INLET).split(/[MC ]/).slice(1).map(Number);
  const { x, y, degrees } = poseOf(pull);
  const dx = (numbers[0] ?? 0) - x;
  const dy = (numbers[1] ?? 0) - y;
  const tilt = Math.round((Math.atan2(dy, dx) * 180) / Math.PI - degrees);
  return { distance: Math.round(Math.hypot(dx, dy)), tilt: Math.abs(tilt), end: numbers.slice(-2) };
}

test.each([LOOSE, { x: 30, y: -40 }, { x: 900, y: 900 }, { x: -50, y: 10 }])(
  'the cord stays attached to the plug and the server at a pull of %j',
  (pull) => {
    expect(endsOf(withinReach(pull))).toEqual({ ...endsOf(SEATED), end: [INLET.x, INLET.y] });
  },
);

test('a plug that shakes at the edge of its socket loses contact only once', () => {
  let hasContact = true;
  const contacts = [20, 26, 20, 26, 15, 4].map(
    (x) => (hasContact = makesContact({ x, y: 0 }, hasContact)),
  );
  expect(contacts).toEqual([true, false, false, false, false, true]);
});
