// The shape of a power cord whose socket is on the left. The origin is where the wall meets the
// top of the corner, and Cord.css sets the size of a unit.
import { clamp } from '#helpers';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The place where a cord enters its server, from below unless `isSide` is set. */
export interface Inlet extends Point {
  readonly isSide?: true;
}

/** The area that responds to the pointer. It covers the plug in both of its resting positions. */
export const GRIP = { width: 170, height: 120 } as const;

/** A pull is the plug's distance from its place in the socket. */
export const SEATED: Point = { x: 0, y: 0 };
export const LOOSE: Point = { x: 50, y: 20 };

const SEATED_CENTRE: Point = { x: 60, y: 56 };
const PIN_LENGTH = 24;
/** The distance from the plug's centre to the start of its cord. */
const TAIL = 42;
const LOOSE_TILT_DEGREES = -28;
const REACH = { x: 220, up: 110, down: 30 } as const;

export const withinReach = ({ x, y }: Point): Point => ({
  x: clamp(x, 0, REACH.x),
  y: clamp(y, -REACH.up, REACH.down),
});

/** A plug has to go most of the way back in, so that a shaking hand does not switch the power. */
export const makesContact = ({ x }: Point, hadContact: boolean): boolean =>
  x < (hadContact ? PIN_LENGTH : PIN_LENGTH / 3);

/** Returns the plug's centre and tilt. The socket keeps it straight until the pins are out. */
export function poseOf(pull: Point): Point & { readonly degrees: number } {
  const freedom = clamp((pull.x - PIN_LENGTH) / (LOOSE.x - PIN_LENGTH), 0, 1);
  return {
    x: SEATED_CENTRE.x + pull.x,
    y: SEATED_CENTRE.y + pull.y * freedom,
    degrees: LOOSE_TILT_DEGREES * freedom,
  };
}

/** Returns the SVG path of a cord that leaves the plug in a straight line, and sags on its way. */
export function cordPath(pull: Point, inlet: Inlet): string {
  const { x, y, degrees } = poseOf(pull);
  const angle = (degrees * Math.PI) / 180;
  const behindPlug = (distance: number): Point => ({
    x: x + distance * Math.cos(angle),
    y: y + distance * Math.sin(angle),
  });
  const tail = behindPlug(TAIL);
  const span = Math.max(0, inlet.x - tail.x);
  const bend = Math.max(16, span / 2);
  const approach = inlet.isSide
    ? { x: inlet.x - 2 * bend, y: inlet.y }
    : { x: inlet.x, y: Math.max(30, tail.y + 0.7 * span - pull.x / 2) };
  const [start, ...curve] = [tail, behindPlug(TAIL + bend), approach, inlet].map(
    (point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`,
  );
  return `M${start}C${curve.join(' ')}`;
}
