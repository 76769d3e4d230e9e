import type { VNode } from 'preact';
import type { Fraction } from '#presentation';
import { Part } from './Part.tsx';

interface PlugProps {
  readonly node: string;
  readonly name: string;
  readonly hasPower: boolean;
  /** The plug's position, from 0 (pulled out) to 1 (in the socket). */
  readonly insertion: Fraction;
}

/** Draws a server's power plug, which switches the power as soon as it is selected. */
export function Plug({ node, name, hasPower, insertion }: PlugProps): VNode {
  const x = Math.round(17 + 9 * insertion);
  return (
    <Part
      id={node}
      class="power-plug"
      name={hasPower ? `Pull ${name}’s plug` : `Plug in ${name}`}
      data-plug={hasPower ? 'in' : 'out'}
      data-press={`power-${hasPower ? 'off' : 'on'} ${node}`}
      data-term="power plug"
    >
      <svg viewBox="0 0 38 24" aria-hidden="true">
        <path
          d={`M${x} 6v2.500h5v2h-5v3h5v2h-5V18h-5a6 6 0 0 1-6-5H3v-2H${x - 11}a6 6 0 0 1 6-5z`}
        />
        <rect x="28" y="4" width="6" height="16" rx="2" />
      </svg>
    </Part>
  );
}
