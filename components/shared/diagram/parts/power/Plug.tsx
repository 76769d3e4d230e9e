import type { VNode } from 'preact';
import { Cord, type CordPlace } from './Cord.tsx';
import { Part } from '../Part.tsx';
import { useSmallPlugDrag } from './use-small-plug-drag.ts';

interface PlugProps {
  readonly node: string;
  readonly name: string;
  readonly hasPower: boolean;
  readonly isInSocket: boolean;
  /** The place for a cord, if the layout has one. CSS shows either the cord or the small plug. */
  readonly cord: CordPlace | undefined;
}

/** Draws a server's power plug, which switches the power as soon as it is selected or pulled. */
export function Plug({ node, name, hasPower, isInSocket, cord }: PlugProps): VNode {
  const handlers = useSmallPlugDrag();
  const x = isInSocket ? 26 : 17;
  const repair = isInSocket ? `Power on ${name}` : `Plug in ${name}`;
  return (
    <Part
      id={node}
      class="power-plug"
      name={hasPower ? `Pull ${name}’s plug` : repair}
      handlers={handlers}
      data-plug={isInSocket ? 'in' : 'out'}
      data-press={`power-${hasPower ? 'off' : 'on'} ${node}`}
      data-term="power plug"
      data-cord={cord}
    >
      <svg class="plug-badge" viewBox="0 0 38 24" aria-hidden="true">
        <path
          d={`M${x} 6v2.500h5v2h-5v3h5v2h-5V18h-5a6 6 0 0 1-6-5H3v-2H${x - 11}a6 6 0 0 1 6-5z`}
        />
        <rect x="28" y="4" width="6" height="16" rx="2" />
      </svg>
      {cord && <Cord place={cord} isInSocket={isInSocket} />}
    </Part>
  );
}
