// The bottom row of the diagram: the parts that decide which node may be active.
import type { VNode } from 'preact';
import {
  ETCD_MACHINES,
  SERVING_NODE_LABELS,
  type FencingPicture,
  type LeasePicture,
  type SentinelsPicture,
} from '#widgets/split-brain/index.ts';
import { Padlock } from '../../shared/design-picture/Padlock.tsx';
import { Vote } from '../../shared/diagram/parts/quorum/Vote.tsx';
import { Message, Timer } from './marks.tsx';

/** Draws each Sentinel on its side of the network. */
export function Sentinels({ sides, timeout, tally, demotion }: SentinelsPicture): VNode {
  return (
    <div class="deciders sentinels">
      {sides.map((count, place) => (
        <div key={place} data-place={place}>
          {Array.from({ length: count }, (_, index) => (
            <span key={index} class="witness-box">
              <b>Sentinel</b>
              {place === 1 && tally && <Vote state="counted" />}
            </span>
          ))}
          <p>{place === 1 && (timeout ? <Timer countdown={timeout} /> : tally)}</p>
        </div>
      ))}
      {demotion && (
        <Message heading="left" delivery={demotion}>
          Become a replica
        </Message>
      )}
    </div>
  );
}

/** Draws each node's fence device, the requests that the other node sends to it, and its reply. */
export function FenceDevices({ devices, messages }: FencingPicture): VNode {
  return (
    <div class="deciders fence-devices">
      {devices.map(({ tone, statusText }, place) => (
        <span key={place} class="witness-box" data-place={place} data-tone={tone}>
          <b>Fence device</b> <i>{statusText}</i>
        </span>
      ))}
      <div class="fencing-messages">
        {messages.map(({ kind, target, delivery, text, delay }) => (
          <Message
            key={kind + target}
            kind={kind}
            heading={(target === 'first') === (kind === 'request') ? 'left' : 'right'}
            delivery={delivery}
          >
            {delay ? <Timer countdown={delay} /> : text}
          </Message>
        ))}
      </div>
    </div>
  );
}

/** Draws the timers that run on NODE1, on the scale of the lease. */
export function OwnTimers({ patroni, watchdog, seconds }: LeasePicture): VNode {
  return (
    <div class="own-timers">
      <Timer name="Patroni" countdown={patroni} scale={seconds} />
      {watchdog && <Timer name="Watchdog" countdown={watchdog} scale={seconds} />}
    </div>
  );
}

/** Draws etcd's machines and the lease that they store, and the renewal that resets it and NODE1's timers. */
export function Etcd({ holder, lease, renewal }: LeasePicture): VNode {
  return (
    <div class="deciders etcd">
      <span class="witness-box" data-place="1" data-tone={lease?.tone ?? 'failed'}>
        <b>etcd</b>
        <svg class="etcd-machines" viewBox={`0 0 ${20 * ETCD_MACHINES} 22`}>
          {Array.from({ length: ETCD_MACHINES }, (_, index) => (
            <g key={index} transform={`translate(${20 * index + 2} 1)`}>
              <path d="M0 0h16v20H0zM3 4h10M3 7h10M3 10h10" />
              <circle cx="5" cy="15.5" r="2" />
            </g>
          ))}
        </svg>
        {lease ? (
          <>
            <Padlock />
            <Timer name={`${SERVING_NODE_LABELS[holder]}’s lease`} countdown={lease} />
          </>
        ) : (
          <i>✕ not responding</i>
        )}
      </span>
      {renewal && (
        <Message heading="right" delivery={renewal}>
          {renewal === 'unsent' ? 'No renewal' : 'Renewal'}
        </Message>
      )}
    </div>
  );
}
