// Arranges servers in rows. Every server has a slot of the same size, and positions are measured in
// slots, so the wiring is correct at any width without measuring the DOM.
import { sum } from '#helpers';
import type { Fraction } from '#presentation';

/** The ranges of diagram width. SiteMap.css has the breakpoints. */
export const WIDTHS = ['narrow', 'medium', 'wide'] as const;
export type Width = (typeof WIDTHS)[number];

/** The number of servers that fit side by side at each width. */
export type MaxColumns = Readonly<Record<Width, number>>;

/** A wide diagram has any cluster in one row, because a second row would be out of view. */
export const MAX_COLUMNS: MaxColumns = { narrow: 4, medium: 4, wide: 8 };

/** The width of the site link, in slots. It must match the link's `flex-grow`. */
export const LINK_WIDTH = 0.3;
/** The distance from the edge of a site to the vertical line that joins its rows. */
const TRUNK_INSET = 0.012;
/** The distance from the left of a site to the clients' cable. SitesLayout.css has the same value. */
const CLIENT_INSET = 0.08;

export type Point = readonly [x: number, y: number];

/** A point on the network of one site. */
export interface Tap {
  readonly site: number;
  readonly x: number;
  readonly row: number;
}

export interface Arrangement {
  /** The number of columns in each site. */
  readonly columns: readonly number[];
  readonly rows: number;
  /** The point above the centre of each server, by server ID. */
  readonly connectionPoints: ReadonlyMap<string, Tap>;
}

/** Returns the point at which the clients' cable joins the network of a site. */
export const clientTapOf = ({ columns: [first = 1] }: Arrangement, site: number): Tap => ({
  site,
  x: site * (first + LINK_WIDTH) + CLIENT_INSET,
  row: 0,
});

/** Arranges the servers of one or two sites in the fewest rows that fit in `maxColumns`. */
export function arrange(sites: readonly (readonly string[])[], maxColumns: number): Arrangement {
  const columnsFor = (rows: number): readonly number[] =>
    sites.map(({ length }) => Math.max(1, Math.ceil(length / rows)));
  let rows = 1;
  while (sum(columnsFor(rows)) > Math.max(maxColumns, sites.length)) rows += 1;
  const columns = columnsFor(rows);
  const connectionPoints = sites.flatMap((servers, site) => {
    const left = sum(columns.slice(0, site)) + site * LINK_WIDTH;
    const perRow = columns[site] ?? 1;
    return servers.map((id, index): [string, Tap] => [
      id,
      { site, x: left + (index % perRow) + 0.5, row: Math.floor(index / perRow) },
    ]);
  });
  return { columns, rows, connectionPoints: new Map(connectionPoints) };
}

/** Returns the position of the line that joins a site's rows, on the side of the site link. */
const trunkOf = ({ columns: [first = 1] }: Arrangement, site: number): number =>
  site === 0 ? first - TRUNK_INSET : first + LINK_WIDTH + TRUNK_INSET;

/** Returns the corners of the way along the network from one point to another. */
export function routeBetween(arrangement: Arrangement, from: Tap, to: Tap): readonly Point[] {
  const crossingRow = from.site === to.site ? to.row : 0;
  const leaves = trunkOf(arrangement, from.site);
  const arrives = trunkOf(arrangement, to.site);
  const corners: readonly Point[] = [
    [leaves, from.row],
    [leaves, crossingRow],
    [arrives, crossingRow],
    [arrives, to.row],
  ];
  const isStraight = from.row === crossingRow && to.row === crossingRow;
  return [[from.x, from.row], ...(isStraight ? [] : corners), [to.x, to.row]];
}

/** Returns the point at a fraction of the length of a route. */
export function pointAlong(route: readonly Point[], fraction: Fraction): Point {
  const legs = route.map(([x, y], index) => {
    const [toX, toY] = route[index + 1] ?? [x, y];
    return { x, y, dx: toX - x, dy: toY - y, length: Math.hypot(toX - x, toY - y) };
  });
  let remaining = fraction * sum(legs.map(({ length }) => length));
  for (const { x, y, dx, dy, length } of legs) {
    if (remaining < length) return [x + (dx * remaining) / length, y + (dy * remaining) / length];
    remaining -= length;
  }
  return route.at(-1) ?? [0, 0];
}

/** Returns the lines of a network inside the sites. `reach` extends them past the outer servers. */
export function networkLines(arrangement: Arrangement, reach: number): readonly Point[][] {
  const connectionPoints = [...arrangement.connectionPoints.values()];
  const outermost = connectionPoints.filter(
    ({ site, row, x }) =>
      !connectionPoints.some(
        (point) => point.site === site && point.row === row && (site ? point.x > x : point.x < x),
      ),
  );
  return outermost.map(({ site, x, row }) => [
    [site === 0 ? x - reach : x + reach, row],
    [trunkOf(arrangement, site), row],
    // The top row continues to the site link, and each other row to the one above.
    row === 0
      ? [(arrangement.columns[0] ?? 1) + site * LINK_WIDTH, 0]
      : [trunkOf(arrangement, site), row - 1],
  ]);
}

/** Returns the lines that lead the storage paths of upper rows around the servers below them. */
export function storageLines({ columns, rows, connectionPoints }: Arrangement): readonly Point[][] {
  const edges = [TRUNK_INSET, sum(columns) + LINK_WIDTH - TRUNK_INSET];
  return [...connectionPoints.values()]
    .filter(({ row }) => row < rows - 1)
    .map(({ site, x, row }) => [
      [x + (site === 0 ? 0.4 : 0.15), row + 1],
      [edges[site] ?? 0, row + 1],
      [edges[site] ?? 0, rows + 0.05],
    ]);
}
