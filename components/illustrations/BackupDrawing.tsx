import type { VNode } from 'preact';
import type { PassiveCopyBackup } from '#widgets/illustrations/index.ts';
import { DiskShape, Drawing, Line, ServerShape, TapeShape } from '../design-picture/shapes.tsx';

const DISK = { width: 84, height: 46 } as const;
/** The vertical distance from a copy's log disk to its database disk. */
const ROW_HEIGHT = 70;

interface CopyDisksProps {
  readonly x: number;
  readonly title: string;
  readonly labels: readonly string[];
  readonly look?: 'serving';
}

function CopyDisks({ x, title, labels, look }: CopyDisksProps): VNode {
  return (
    <g>
      <text x={x + DISK.width / 2} y="52" font-weight="400">
        {title}
      </text>
      {labels.map((label, row) => (
        <DiskShape key={label} {...DISK} {...{ x, label, look }} y={60 + row * ROW_HEIGHT} />
      ))}
    </g>
  );
}

export function BackupDrawing({ server, active, passive, description }: PassiveCopyBackup): VNode {
  return (
    <Drawing width={320} height={198} description={description}>
      <ServerShape x={10} y={10} width={220} height={178} label={server} isActive />
      <CopyDisks x={20} title="Active copy" labels={active} look="serving" />
      <CopyDisks x={136} title="Passive copy" labels={passive} />
      <Line path="M108 85h24" arrow="right" />
      <Line path="M178 110v16" arrow="down" />
      <Line path="M220 85h26v68h-26m26-34h20" arrow="right" look="active" />
      <text x="265" y="79" data-look="active">
        reads
      </text>
      <TapeShape x={270} y={107} />
    </Drawing>
  );
}
