import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import { Padlock } from '../../shared/design-picture/Padlock.tsx';
import { DiskShape, Drawing, ServerShape } from '../../shared/design-picture/shapes.tsx';

/** Each node's left edge, the start and length of its cable, and the place of its padlock on that cable. */
const SIDES = [
  { x: 0, cable: 76, length: 78, lock: 90 },
  { x: 374, cable: 374, length: -78, lock: 310 },
] as const;
const OPEN_LOCK_X = 196;

/** Draws the quorum disk between two nodes. Its padlock moves to the cable of the node that holds it. */
export function QuorumLock({ frame: { nodes, storage } }: { readonly frame: Frame }): VNode | null {
  const lock = storage.locks?.quorum;
  const disk = storage.disks.find(({ holds }) => holds === 'quorum');
  if (!lock || !disk || nodes.length !== SIDES.length) return null;
  const side = nodes.findIndex(({ id }) => id === lock.holder);
  const state = nodes[side] ? `held by ${nodes[side].name}` : 'not held';
  return (
    <div class="quorum-lock" data-holder={lock.holder ?? 'none'}>
      <Drawing width={450} height={92} description={`The quorum disk is ${state}.`}>
        {nodes.map(({ id, name, hasPower, tone }, index) => {
          const { x, cable, length } = SIDES[index] ?? SIDES[0];
          const wait = lock.challenge?.node === id ? lock.challenge.progress : 0;
          return (
            <g key={id}>
              <path class="line-shape idle-wire" d={`M${cable} 58h${length}`} />
              <path
                class="lock-wire"
                data-reservation={index === side ? lock.state : 'claimed'}
                d={`M${cable} 58h${length * (index === side ? 1 : wait)}`}
              />
              <ServerShape
                x={x}
                y={24}
                width={76}
                height={62}
                label={name}
                isActive={index === side && lock.state === 'held'}
                hasFailed={tone === 'failed'}
                isOff={!hasPower}
              />
            </g>
          );
        })}
        <DiskShape
          x={154}
          y={1}
          width={142}
          height={90}
          lid={12}
          label={`${disk.id}: ${state}`}
          hasContents
        />
        <g
          class="sliding-lock"
          data-reservation={lock.state}
          transform={`translate(${SIDES[side]?.lock ?? OPEN_LOCK_X})`}
        >
          <svg y="26" width="50" height="62" overflow="visible">
            <Padlock isOpen={side < 0} />
          </svg>
        </g>
      </Drawing>
    </div>
  );
}
