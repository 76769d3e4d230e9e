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
        <DiskShape key={label} {...DISK} {...{ x, label }} y={60 + row * ROW_HEIGHT} />
      ))}
    </g>
  );
}

export function BackupDrawing({ server, active, passive, description }: PassiveCopyBackup): VNode {
  return (
    <Drawing width={300} height={198} description={description}>
      <ServerShape x={6} y={10} width={222} height={178} label={server} isActive />
      <CopyDisks x={13} title="Active copy" labels={active} />
      <CopyDisks x={133} title="Passive copy" labels={passive} />
      <Line path="M105 85h24" arrow="right" />
      <Line path="M177 110v16" arrow="down" />
      <Line path="M221 85h17v68h-17m17-34h13" arrow="right" look="active" />
      <text x="257" y="79" data-look="active">
        reads
      </text>
      <TapeShape x={254} y={107} />
    </Drawing>
  );
}
