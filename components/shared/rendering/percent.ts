import type { Fraction } from '#presentation';

/** Formats an SVG length. Positions are attributes because each inline style adds a hash to the security policy. */
export const percent = (fraction: Fraction): string => `${Math.round(fraction * 1_000) / 10}%`;
