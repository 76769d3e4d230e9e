import type { ComponentChildren, VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { MAX_SHORT_NAME_LENGTH, type NodeView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';
import { memo } from '../../../rendering/memo.ts';
import type { CordPlace } from '../power/Cord.tsx';
import { DiagramModeContext, Label, Part } from '../Part.tsx';
import { Plug } from '../power/Plug.tsx';

type ServerState = Pick<
  NodeView,
  'id' | 'tone' | 'statusText' | 'shortStatusText' | 'hasPower' | 'plugPosition'
> &
  Partial<Pick<NodeView, 'name' | 'isDestroyed'>>;

/** True if a title that says "passive" or "off", at any width, already gives the node's note. */
export const isNoteInTitle = ({ name, shortStatusText, isStandby, hasPower }: NodeView): boolean =>
  name.length <= MAX_SHORT_NAME_LENGTH && shortStatusText !== '' && (isStandby || !hasPower);

const ServerHeader = memo(
  ({
    id,
    name = id,
    tone,
    statusText,
    shortStatusText,
    hasPower,
    plugPosition,
    hasPlug,
    cord,
  }: ServerState & { hasPlug: boolean; cord: CordPlace | undefined }): VNode => (
    <>
      <Part id={id} class="server-title">
        <StateIcon tone={tone} />
        <span>
          <b>{name}</b>{' '}
          <Label
            full={statusText}
            short={name.length > MAX_SHORT_NAME_LENGTH ? '' : shortStatusText}
          />
        </span>
      </Part>
      {hasPlug && (
        <Plug
          node={id}
          name={name}
          hasPower={hasPower}
          isInSocket={plugPosition === 1}
          cord={cord}
        />
      )}
    </>
  ),
);

interface ServerProps {
  readonly node: ServerState;
  /** True if this server runs the service, which makes it blue. */
  readonly isOwner: boolean;
  /** The server's position in its layout. */
  readonly position?: number | 'both';
  readonly cord?: CordPlace | undefined;
  readonly children?: ComponentChildren;
}

/** Draws a server with its name, state and power plug. */
export function Server({ node, isOwner, position, cord, children }: ServerProps): VNode {
  const { id, name = id, tone, statusText, shortStatusText, hasPower, plugPosition } = node;
  const hasPlug = useContext(DiagramModeContext) === 'live' && !node.isDestroyed;
  return (
    <div
      class="server-box"
      data-server={id}
      data-place={position}
      data-tone={tone}
      data-owns={isOwner}
      data-power={hasPower}
    >
      <ServerHeader
        id={id}
        name={name}
        tone={tone}
        statusText={statusText}
        shortStatusText={shortStatusText}
        hasPower={hasPower}
        plugPosition={plugPosition}
        hasPlug={hasPlug}
        cord={cord}
      />
      {children}
    </div>
  );
}
