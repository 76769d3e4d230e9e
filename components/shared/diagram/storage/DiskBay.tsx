import type { ComponentChildren, VNode } from 'preact';
import type { DiskLockView, Fraction, Frame } from '#presentation';
import { Padlock } from '../../design-picture/Padlock.tsx';
import { percent } from '../../rendering/percent.ts';
import { laneOf } from './lock-lanes.ts';

interface LockCableProps {
  readonly frame: Frame;
  readonly node: string;
  readonly state: DiskLockView['state'];
  /** The progress of a challenger's wait, during which its dotted cable becomes solid. */
  readonly progress?: Fraction;
}

/** Continues a node's storage path along the top of the array, and down to a lock. */
function LockCable({ frame, node, state, progress }: LockCableProps): VNode {
  const side = frame.nodes.findIndex(({ id }) => id === node);
  return (
    <svg
      class="lock-cable"
      data-side={side}
      data-place={side}
      data-last={side === frame.nodes.length - 1 || undefined}
      data-lane={laneOf(frame, node)}
      data-lock={state}
      aria-hidden="true"
    >
      <g data-waiting={progress !== undefined}>
        <line x2="100%" />
        <line x1="100%" x2="100%" y2="100%" />
      </g>
      {progress !== undefined && <line x2={percent(progress)} />}
    </svg>
  );
}

interface DiskBayProps {
  readonly holds: 'quorum' | 'data';
  readonly lock: DiskLockView | null | undefined;
  readonly frame: Frame;
  /** The disks. */
  readonly children: ComponentChildren;
}

/** Draws disks that are reserved together, below a padlock whose cable leads to its holder. */
export function DiskBay({ holds, lock, frame, children }: DiskBayProps): VNode {
  const holder = frame.nodes.find(({ id }) => id === lock?.holder);
  return (
    <div class="disk-bay" data-holds={holds}>
      {lock?.challenge && (
        <LockCable
          frame={frame}
          node={lock.challenge.node}
          state="claimed"
          progress={lock.challenge.progress}
        />
      )}
      {lock?.holder && <LockCable frame={frame} node={lock.holder} state={lock.state} />}
      {lock && (
        <span
          class="disk-lock"
          data-term="reservation"
          data-lock={lock.state}
          data-holder={lock.holder}
        >
          <Padlock isOpen={!holder} />
          <b class={lock.state === 'held' && !lock.challenge ? 'routine' : undefined}>
            <bdi>
              {holder && <span>held by </span>}
              {holder?.name ?? 'not held'}
            </bdi>
          </b>
        </span>
      )}
      {children}
    </div>
  );
}
