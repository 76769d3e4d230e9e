// The conveyor belt that carries a copy of each closed log to the passive copy.
import type { VNode } from 'preact';
import type { Fraction, LogShippingView } from '#presentation';
import type { Box } from '../../../../shared/design-picture/shapes.tsx';

type Link = LogShippingView['link'];

/** Draws the belt along the top of its box, from left to right. Arrows mark where logs join and leave it. */
export function Belt({ link, ...box }: Partial<Box> & { readonly link: Link }): VNode {
  return (
    <svg class="log-belt" data-link={link} aria-hidden="true" {...box}>
      <line class="belt-track" x2="100%" />
      <line class="belt-rollers" x2="100%" />
      {link === 'running' && (
        <>
          <path d="M0-16v9m-3-3 3 3 3-3" />
          <use href="#belt-exit" x="100%" />
        </>
      )}
    </svg>
  );
}

const ARROWS = 'm-11-19 5 5-5 5m9-10 5 5-5 5m9-10 5 5-5 5';
const SIGNS: Readonly<Partial<Record<Link, string>>> = {
  running: ARROWS,
  seeding: ARROWS,
  suspended: 'M0-28a10 10 0 1 0 .01 0zM-3-22v8m6-8v8',
  broken: 'M-7-7 7 7M7-7-7 7',
};

/** Draws arrows or a pause sign above the origin, or a break in the belt. */
export function BeltSign({ link }: { readonly link: Link }): VNode {
  return (
    <>
      {link === 'broken' && <rect class="belt-gap" x="-15" y="-5" width="30" height="10" />}
      <path class="belt-sign" data-link={link} d={SIGNS[link]} />
    </>
  );
}

/** The share of its journey in which a log drops onto the belt, and that in which it leaves it. */
const LIFT_SHARE: Fraction = 0.12;

/** Returns the place of a log that is being copied: `x` along the belt, and `y` from its row down to the belt. */
export function placeOnBelt(progress: Fraction): { readonly x: Fraction; readonly y: Fraction } {
  return {
    x: Math.min(1, Math.max(0, (progress - LIFT_SHARE) / (1 - 2 * LIFT_SHARE))),
    y: Math.min(1, progress / LIFT_SHARE, (1 - progress) / LIFT_SHARE),
  };
}
