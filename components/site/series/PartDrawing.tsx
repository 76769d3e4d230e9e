// The built-in pictures that a series file can choose for its parts.
import type { VNode } from 'preact';
import type { PartPictureName } from '#authoring';
import { PICTURE_SIZE } from '../../shared/design-picture/layout.ts';
import { DiskShape, Drawing, Line, ServerShape } from '../../shared/design-picture/shapes.tsx';

interface BadgeProps {
  readonly x: number;
  readonly y: number;
  readonly variant?: 'working' | 'failed' | undefined;
}

/** A tick in a circle, or a cross for a failure. */
function Badge({ x, y, variant }: BadgeProps): VNode {
  return (
    <g transform={`translate(${x} ${y})`} data-variant={variant}>
      <circle class="solid" r="9" />
      <Line path={variant === 'failed' ? 'M-4-4l8 8m0-8-8 8' : 'M-5 0l4 4 6-8'} />
    </g>
  );
}

const Quorum = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="Two connected nodes have 2 of 3 votes. The third is cut off."
  >
    <Line path="M72 74h10" variant="active" />
    <Line path="M132 74h36" />
    <Badge x={150} y={74} variant="failed" />
    {Object.entries({ A: 22, B: 82, C: 168 }).map(([label, x], index) => (
      <g key={label}>
        <ServerShape x={x} y={32} width={50} height={62} label={label} isActive={index < 2} />
        <Badge x={x + 25} y={74} variant={index < 2 ? 'working' : undefined} />
      </g>
    ))}
    <path class="line-shape" d="M22 101v5h110v-5" data-variant="working" />
    <text x="77" y="123" data-variant="working">
      2 of 3 votes
    </text>
    <text x="193" y="123">
      1 of 3
    </text>
  </Drawing>
);

const SplitBrain = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="Two active servers have lost contact, and both write to one database."
  >
    <Line path="M100 54h40" />
    <Badge x={120} y={54} variant="failed" />
    <ServerShape x={24} y={22} width={76} height={46} label="Active" isActive />
    <ServerShape x={140} y={22} width={76} height={46} label="Active" isActive />
    <Line path="M62 68v40h21" arrow="right" variant="active" />
    <Line path="M178 68v40h-21" arrow="left" variant="active" />
    <DiskShape x={86} y={84} width={68} height={46} label="Database" variant="failed" />
  </Drawing>
);

/** The elapsed part of each stopwatch: all, three quarters, a half and a quarter. */
const ELAPSED_ARCS = ['1 1-.1 0', '1 1-10 10', '0 1 0 20', '0 1 10 10'];

const Timeouts = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="A primary and a secondary replica, with four timeouts. One has expired."
  >
    <ServerShape x={14} y={20} width={92} height={46} label="Primary" isActive />
    <ServerShape x={134} y={20} width={92} height={46} label="Secondary" isActive={false} />
    <Line path="M110 52h20" arrow="right" variant="active" />
    {ELAPSED_ARCS.map((arc, index) => (
      <g key={arc} class="waiting" transform={`translate(${63 + 38 * index} 98)`}>
        <g data-variant={index === 0 ? 'failed' : undefined}>
          <Line path="M-4-18h8M0-14a14 14 0 1 0 .1 0z" />
          <path class="solid" d={`M0 0v-10a10 10 0 ${arc}z`} />
        </g>
      </g>
    ))}
    <text x="120" y="132">
      Timeouts
    </text>
  </Drawing>
);

const DatabaseCopies = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="Three servers hold three databases. Each has one of the active copies."
  >
    {[1, 2, 3].map((server) => (
      <g key={server} transform={`translate(${70 * server - 52} 26)`}>
        <ServerShape x={0} y={0} width={64} height={100} label={`MBX${server}`} isActive />
        {[1, 2, 3].map((copy) => (
          <g key={copy} transform={`translate(7 ${23 * copy + 5})`} data-variant="working">
            <rect class={copy === server ? 'solid' : 'faint'} width="50" height="19" rx="5" />
            <text x="25" y="14">{`DB${copy}`}</text>
          </g>
        ))}
      </g>
    ))}
  </Drawing>
);

const Patching = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="One node runs the database while the other is paused for patching."
  >
    <Line path="M110 86h20" />
    <ServerShape x={26} y={34} width={84} height={84} label="Active" isActive />
    <DiskShape x={34} y={64} width={68} height={46} label="Database" />
    <g class="waiting">
      <ServerShape x={130} y={34} width={84} height={84} label="Paused" isActive={false} />
      <text x="172" y="83">
        Patching
      </text>
      <rect class="faint" x="141" y="93" width="62" height="9" rx="4.5" />
      <rect class="solid" x="141" y="93" width="38" height="9" rx="4.5" />
    </g>
  </Drawing>
);

const Restart = (): VNode => (
  <Drawing
    {...PICTURE_SIZE}
    description="Of three nodes, the one that stopped last is started first."
  >
    {[false, true, false].map((isOn, index) => (
      <g key={index} transform={`translate(${26 + 65 * index} 32)`}>
        <ServerShape
          x={0}
          y={0}
          width={58}
          height={62}
          label={isOn ? 'On' : 'Off'}
          isActive={isOn}
          isOff={!isOn}
        />
        <Line path="M29 30v12m-6-8a10 10 0 1 0 12 0" variant={isOn ? 'active' : undefined} />
      </g>
    ))}
    <Line path="M91 101v5h58v-5" variant="active" />
    <text x="120" y="123" data-variant="active">
      Stopped last
    </text>
  </Drawing>
);

const DRAWINGS: Readonly<Record<PartPictureName, () => VNode>> = {
  quorum: Quorum,
  'split-brain': SplitBrain,
  timeouts: Timeouts,
  'database-copies': DatabaseCopies,
  patching: Patching,
  restart: Restart,
};

export function PartDrawing({ name }: { readonly name: PartPictureName }): VNode {
  return <div class="design-picture part-drawing">{DRAWINGS[name]()}</div>;
}
