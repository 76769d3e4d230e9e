import type { Design, DesignServer } from '#widgets/design-picture.ts';
import { SERVER_TITLE_HEIGHT, TAPE_SIZE, type Box } from './shapes.tsx';

/** The size of a picture. A design that does not fit gets a wider one, and so a smaller scale. */
export const PICTURE_SIZE = { width: 240, height: 152 } as const;
const DISK_SIZE = { width: 64, height: 44 } as const;
/** The length of the line between a server and its backup. */
export const BACKUP_GAP = 28;
const PADDING = 7;
const MARGIN = 16;
const SITE_TITLE_HEIGHT = 26;
/** The space for an arrow between two disks or two servers. */
const ARROW_GAP = 40;

export interface PlacedServer extends DesignServer {
  readonly box: Box;
  /** One box for each of the server's copies. */
  readonly disks: readonly Box[];
}

export interface DesignLayout {
  readonly width: number;
  readonly servers: readonly PlacedServer[];
  readonly sites: readonly { readonly name: string; readonly box: Box }[];
  readonly sharedDisk: Box | undefined;
}

export const rightOf = ({ x, width }: Box): number => x + width;
export const bottomOf = ({ y, height }: Box): number => y + height;
export const centreOf = ({ x, width }: Box): number => x + width / 2;
export const middleOf = ({ y, height }: Box): number => y + height / 2;

function widthOf({ copies }: DesignServer): number {
  const extraDisks = Math.max(0, copies.length - 1);
  return 2 * PADDING + DISK_SIZE.width + extraDisks * (ARROW_GAP + DISK_SIZE.width);
}

/** Returns the space to the left of a server. */
function gapBefore({ servers }: Design, index: number): number {
  if (index === 0) return 0;
  const isNewSite = servers[index]?.site !== servers[index - 1]?.site;
  return (servers.length === 2 ? ARROW_GAP : MARGIN) + (isNewSite ? 2 * PADDING : 0);
}

function siteBoxesOf(servers: readonly PlacedServer[], bottom: number): DesignLayout['sites'] {
  return [...new Set(servers.flatMap(({ site }) => site ?? []))].map((name) => {
    const boxes = servers.filter(({ site }) => site === name).map(({ box }) => box);
    const x = Math.min(...boxes.map((box) => box.x)) - PADDING;
    const y = Math.min(...boxes.map((box) => box.y)) - SITE_TITLE_HEIGHT;
    const width = Math.max(...boxes.map(rightOf)) + PADDING - x;
    return { name, box: { x, y, width, height: bottom + PADDING - y } };
  });
}

/** Places the servers in a centred row, with any shared disk below them. */
export function layOutDesign(design: Design): DesignLayout {
  const { hasSharedStorage, hasOnlyBackup } = design;
  const hasDisks = design.servers.some(({ copies }) => copies.length > 0);
  const height = SERVER_TITLE_HEIGHT + (hasDisks ? DISK_SIZE.height + 2 * PADDING + 2 : 22);
  const above = design.servers.some(({ site }) => site) ? SITE_TITLE_HEIGHT - PADDING : 0;
  const below = hasSharedStorage ? MARGIN + DISK_SIZE.height : 0;
  const y = Math.round((PICTURE_SIZE.height + above - height - below) / 2);
  const widthUpTo = (count: number): number =>
    design.servers
      .slice(0, count)
      .reduce((sum, server, index) => sum + gapBefore(design, index) + widthOf(server), 0);
  const rowWidth =
    widthUpTo(design.servers.length) + (hasOnlyBackup ? BACKUP_GAP + TAPE_SIZE.width : 0);
  const width = Math.max(PICTURE_SIZE.width, rowWidth + 2 * (PADDING + 8));
  const servers = design.servers.map((server, index) => {
    const x = (width - rowWidth) / 2 + widthUpTo(index) + gapBefore(design, index);
    const disks = server.copies.map((_, place) => ({
      x: x + PADDING + place * (DISK_SIZE.width + ARROW_GAP),
      y: y + SERVER_TITLE_HEIGHT + PADDING + 1,
      ...DISK_SIZE,
    }));
    return { ...server, box: { x, y, width: widthOf(server), height }, disks };
  });
  const sharedDisk = { x: (width - DISK_SIZE.width) / 2, y: y + height + MARGIN, ...DISK_SIZE };
  return {
    width,
    servers,
    sites: siteBoxesOf(servers, y + height),
    sharedDisk: hasSharedStorage ? sharedDisk : undefined,
  };
}
