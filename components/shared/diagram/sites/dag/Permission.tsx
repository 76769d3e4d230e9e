// Draws Datacenter Activation Coordination: a key on each member that may mount databases.
import type { VNode } from 'preact';
import { describeList, getById } from '#helpers';
import { fitsOneRow, type Frame, type PermissionView } from '#presentation';
import { percent } from '../../../rendering/percent.ts';
import { centresOf } from '../frame-queries.ts';

const KEY = 'M17.5 7H40v6h-3v5h-4v-5h-3v4h-4v-4h-8.5a8.5 8.5 0 1 1 0-6zM7 7.5a2.5 2.5 0 1 0 .1 0z';

export function MountKey({
  permission,
  server,
}: {
  permission: PermissionView;
  server: string;
}): VNode {
  const isHeld = permission.holders.includes(server);
  return (
    <div class="copy-data mount-key" data-term="permission" data-held={isHeld}>
      {(isHeld || permission.askers.includes(server)) && (
        <>
          <svg viewBox="0 0 42 20" aria-hidden="true">
            <path d={KEY} />
          </svg>
          <strong>{isHeld ? 'may mount' : 'may not mount'}</strong>
        </>
      )}
    </div>
  );
}

/** Draws the members' request for permission, as far as a member that has it, or the cut or silent member that stops it. */
export function PermissionRequest({
  frame,
  permission,
}: {
  frame: Frame;
  permission: PermissionView;
}): VNode {
  const { askers, giver, unreachable } = permission;
  const asked = giver ?? unreachable[0];
  if (!asked) return <div class="permission-request" />;
  const { centreOf, linkCentre, slot } = centresOf(frame);
  // A line leaves its server beside the vote.
  const portOf = (id: string): number => Number((centreOf(id) + 0.2 * slot).toFixed(3));
  const isBeyondCut =
    !frame.isLinked &&
    frame.sites.some(({ nodes }) => nodes.includes(asked) !== nodes.includes(askers[0] ?? ''));
  const stop = isBeyondCut ? linkCentre : portOf(asked);
  const namesOf = (ids: readonly string[]): string =>
    describeList(ids.map((id) => getById(frame.nodes, id).name));
  const beyond = unreachable.map((id) => `M${stop} 1H${portOf(id)}V0`);
  return (
    <div class="permission-request">
      {fitsOneRow(frame) && (
        <svg aria-hidden="true">
          <svg viewBox="0 0 1 1" preserveAspectRatio="none">
            <path class="unsent" d={beyond.join('')} />
            <path
              d={askers.map((id) => `M${portOf(id)} 0V1H${stop}${giver ? 'V0' : ''}`).join('')}
            />
          </svg>
          {giver ? (
            <svg x={percent(stop)}>
              <path d="m-6 8 6-7 6 7" />
            </svg>
          ) : (
            <svg x={percent(stop)} y="100%">
              <circle r="11" />
              <path d="m-4.5-4.5 9 9m0-9-9 9" />
            </svg>
          )}
        </svg>
      )}
      <span>
        {askers.length > 1 ? 'They ask' : `${namesOf(askers)} asks`} for permission.{' '}
        {!giver && <b>No answer from {namesOf(unreachable)}</b>}
      </span>
    </div>
  );
}
