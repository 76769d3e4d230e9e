import type { ResourceBoxView } from '../types.ts';

/** A resource's box in the dependency diagram, before it is given a grid position. */
export interface ResourceBoxBeforeLayout extends Omit<ResourceBoxView, 'gridArea'> {
  /** The progress of a database's log replay, such as `3/20`. */
  readonly replay?: string;
  readonly dependsOn: readonly string[];
}

/** The maximum number of resource dependency chains that the diagram can draw legibly. */
const MAX_DEPENDENCY_PATHS = 8;

/** Returns a function that gives a resource's dependency depth (0 if it depends on nothing). */
function levelsOf(boxes: readonly ResourceBoxBeforeLayout[]): (id: string) => number {
  const levelCache = new Map<string, number>();
  const levelOf = (id: string): number => {
    const level = levelCache.get(id);
    if (level !== undefined) return level;
    const { dependsOn = [] } = boxes.find((box) => box.id === id) ?? {};
    const computedLevel = dependsOn.length === 0 ? 0 : 1 + Math.max(...dependsOn.map(levelOf));
    levelCache.set(id, computedLevel);
    return computedLevel;
  };
  return levelOf;
}

/** Returns every chain of dependencies, ordered so that chains with shared resources are adjacent. */
function dependencyPathsOf(
  boxes: readonly ResourceBoxBeforeLayout[],
  levelOf: (id: string) => number,
): readonly (readonly string[])[] {
  const dependenciesOf = (id: string): readonly string[] =>
    boxes.find((box) => box.id === id)?.dependsOn ?? [];
  const dependentCount = (id: string): number =>
    boxes.filter(({ dependsOn }) => dependsOn.includes(id)).length;
  /** Returns the largest number of dependents that a resource or any of its dependencies has. */
  const maxDependentCount = (id: string): number =>
    Math.max(dependentCount(id), ...dependenciesOf(id).map(maxDependentCount));
  const pathsFrom = (id: string, isFirst: boolean): readonly (readonly string[])[] => {
    if (dependenciesOf(id).length === 0) return [[id]];
    const order = isFirst ? 1 : -1;
    return dependenciesOf(id)
      .toSorted(
        (a, b) => order * (maxDependentCount(a) - maxDependentCount(b) || levelOf(a) - levelOf(b)),
      )
      .flatMap((provider) => pathsFrom(provider, isFirst).map((rest) => [id, ...rest]));
  };
  return boxes
    .filter(({ id }) => dependentCount(id) === 0)
    .toSorted((a, b) => levelOf(b.id) - levelOf(a.id))
    .flatMap(({ id }, index) => pathsFrom(id, index === 0));
}

/** Places each resource box on top of its dependencies. Returns null if they do not fit a grid. */
export function layOutResourceStack(
  boxes: readonly ResourceBoxBeforeLayout[],
): readonly ResourceBoxView[] | null {
  const levelOf = levelsOf(boxes);
  const paths = dependencyPathsOf(boxes, levelOf);
  if (paths.length > MAX_DEPENDENCY_PATHS) return null;
  const maxLevel = Math.max(...boxes.map(({ id }) => levelOf(id)));
  const topLevelOf = ({ id }: ResourceBoxBeforeLayout): number => {
    const dependents = boxes.filter(({ dependsOn }) => dependsOn.includes(id));
    return dependents.length === 0
      ? levelOf(id)
      : Math.min(...dependents.map((dependent) => levelOf(dependent.id))) - 1;
  };
  // Use a half-width column for a resource, such as a disk, that spans several rows by itself.
  const widthOf = (path: readonly string[]): number =>
    path.length === 2 && levelOf(path[0] ?? '') > 1 ? 1 : 2;
  const columnLines = [1];
  for (const path of paths) columnLines.push((columnLines.at(-1) ?? 1) + widthOf(path));
  const placed: ResourceBoxView[] = [];
  for (const box of boxes) {
    const { dependsOn: _, ...view } = box;
    const columns = paths.flatMap((path, index) => (path.includes(box.id) ? [index] : []));
    const [first = 0] = columns;
    const last = columns.at(-1) ?? first;
    if (last - first + 1 !== columns.length) return null;
    const gridArea = [
      columnLines[first] ?? 1,
      maxLevel - topLevelOf(box) + 1,
      columnLines[last + 1] ?? 2,
      maxLevel - levelOf(box.id) + 2,
    ] as const;
    placed.push({ ...view, gridArea });
  }
  return placed;
}
