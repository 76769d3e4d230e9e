import type { VNode } from 'preact';
import type { PassiveCopyBackup } from '#widgets/lcr-procedures/index.ts';
import {
  DiskShape,
  Drawing,
  Line,
  ServerShape,
  TapeShape,
} from '../../shared/design-picture/shapes.tsx';

const DISK = { width: 88, height: 46 } as const;
/** The vertical distance from a copy's log disk to its database disk. */
const ROW_HEIGHT = 70;

interface CopyDisksProps {
  readonly x: number;
  readonly title: string;
  readonly labels: readonly string[];
}

function CopyDisks({ x, title, labels }: CopyDisksProps): VNode {
  return (
    <g>
      <text x={x + DISK.width / 2} y="52" font-weight="400">
        {title}
      </text>
      {labels.map((label, row) => (
        <DiskShape key={label} {...DISK} x={x} label={label} y={60 + row * ROW_HEIGHT} />
      ))}
    </g>
  );
}

export function BackupDrawing({ server, active, passive, description }: PassiveCopyBackup): VNode {
  return (
    <Drawing width={284} height={198} description={description}>
      <ServerShape x={1} y={10} width={214} height={178} label={server} isActive />
      <CopyDisks x={7} title="Active copy" labels={active} />
      <CopyDisks x={121} title="Passive copy" labels={passive} />
      <Line path="M98 85h20" arrow="right" />
      <Line path="M165 110v16" arrow="down" />
      <Line path="M209 85h15v68h-15m15-34h12" arrow="right" variant="active" />
      <text x="243" y="79" data-variant="active">
        reads
      </text>
      <TapeShape x={238} y={107} />
    </Drawing>
  );
}
