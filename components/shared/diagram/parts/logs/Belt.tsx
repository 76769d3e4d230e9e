// The conveyor belt that carries a copy of each closed log to the passive copy.
import type { VNode } from 'preact';
import type { LogShippingView } from '#presentation';
import type { Box } from '../../../design-picture/shapes.tsx';

type Link = LogShippingView['link'];

/** Draws the belt along the top of its box, from left to right. */
export function Belt({ link, ...box }: Partial<Box> & { readonly link: Link }): VNode {
  return (
    <svg class="log-belt" data-link={link} aria-hidden="true" {...box}>
      <line class="belt-track" x2="100%" />
      <line class="belt-rollers" x2="100%" />
    </svg>
  );
}

const SIGNS: Readonly<Partial<Record<Link, VNode>>> = {
  running: <use href="#belt-exit" />,
  seeding: <use href="#belt-exit" />,
  suspended: <path d="M0-28a10 10 0 1 0 .01 0zM-3-22v8m6-8v8" />,
  broken: <path d="M-7-7 7 7M7-7-7 7" />,
};

/** Draws arrows towards the belt's exit or a pause sign above the origin, or a break in the belt. */
export function BeltSign({ link }: { readonly link: Link }): VNode {
  return (
    <g class="belt-sign" data-link={link}>
      {link === 'broken' && <rect class="belt-gap" x="-15" y="-5" width="30" height="10" />}
      {SIGNS[link]}
    </g>
  );
}
