import { Fragment, type VNode } from 'preact';
import { describeDesign, type Design } from '#widgets/design-picture.ts';
import {
  BACKUP_GAP,
  bottomOf,
  centreOf,
  layOutDesign,
  middleOf,
  PICTURE_SIZE,
  rightOf,
  type DesignLayout,
  type PlacedServer,
} from './layout.ts';
import {
  DiskShape,
  Drawing,
  Line,
  ServerShape,
  TAPE_SIZE,
  TapeShape,
  type Box,
} from './shapes.tsx';

/** The average width of a letter, used to leave out a site name that would not fit. */
const LETTER_WIDTH = 6;

/** Draws the heartbeat link between neighbours, and each server's path to any shared disk. */
function ClusterLinks({ servers, sharedDisk }: DesignLayout): VNode[] {
  return servers.map(({ box, isActive }, index) => {
    const next = servers[index + 1]?.box;
    return (
      <Fragment key={box.x}>
        {next && <Line path={`M${rightOf(box)} ${bottomOf(box) - 11}H${next.x}`} />}
        {sharedDisk && (
          <Line
            path={`M${centreOf(box)} ${bottomOf(box)}V${middleOf(sharedDisk)}H${centreOf(sharedDisk)}`}
            variant={isActive ? 'active' : undefined}
          />
        )}
      </Fragment>
    );
  });
}

interface CopyArrowsProps {
  readonly servers: readonly PlacedServer[];
}

/** Draws an arrow from the active copy to each passive copy. */
function CopyArrows({ servers }: CopyArrowsProps): VNode | VNode[] | null {
  const active = servers.find(({ isActive }) => isActive);
  const [activeDisk, localCopy] = active?.disks ?? [];
  if (!active || !activeDisk) return null;
  const y = middleOf(activeDisk);
  const across = (from: Box, to: Box): VNode => (
    <Line path={`M${rightOf(from) + 5} ${y}H${to.x - 5}`} arrow="right" variant="active" />
  );
  if (localCopy) return across(activeDisk, localCopy);
  const [first, second, third] = servers;
  if (first === active && second?.disks[0] && !third) return across(active.box, second.box);
  const start = `M${centreOf(active.box)} ${bottomOf(active.box)}v18`;
  return servers
    .filter((server) => server !== active && server.disks.length > 0)
    .map(({ box }) => (
      <Line key={box.x} path={`${start}H${centreOf(box)}v-15`} arrow="up" variant="active" />
    ));
}

function Backup({ server: { box, disks } }: { readonly server: PlacedServer }): VNode {
  const y = middleOf(disks[0] ?? box);
  return (
    <>
      <Line path={`M${rightOf(box)} ${y}h${BACKUP_GAP}`} />
      <TapeShape x={rightOf(box) + BACKUP_GAP} y={y - TAPE_SIZE.height / 2} />
    </>
  );
}

/** Draws a design at rest. */
export function DesignDrawing({ design }: { readonly design: Design }): VNode {
  const layout = layOutDesign(design);
  const { width, servers, sites, sharedDisk } = layout;
  const { dataLabel, hasOnlyBackup } = design;
  const hasPassiveCopy = servers.some(({ copies }) => copies.includes('passive'));
  return (
    <div class="design-picture" data-width={width}>
      <Drawing width={width} height={PICTURE_SIZE.height} description={describeDesign(design)}>
        {sites.map(({ name, box }) => (
          <g key={name} class="site-shape">
            <rect {...box} rx="10" />
            <text x={centreOf(box)} y={box.y + 17}>
              {name.length * LETTER_WIDTH < box.width && name}
            </text>
          </g>
        ))}
        {!hasPassiveCopy && <ClusterLinks {...layout} />}
        {servers.map(({ box, role, isActive, copies, disks }) => [
          <ServerShape key={box.x} {...box} label={role} isActive={isActive} />,
          ...disks.map((disk, place) => (
            <DiskShape
              key={disk.x}
              {...disk}
              label={copies[place] === 'active' ? dataLabel : 'Copy'}
            />
          )),
        ])}
        {sharedDisk && <DiskShape {...sharedDisk} label={dataLabel} />}
        <CopyArrows servers={servers} />
        {hasOnlyBackup && servers[0] && <Backup server={servers[0]} />}
      </Drawing>
    </div>
  );
}
