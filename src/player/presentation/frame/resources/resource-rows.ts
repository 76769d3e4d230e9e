import { getOrThrow } from '#helpers';
import type { Plan, ResourceType } from '#model';
import type { ResourceBoxBeforeLayout } from './resource-stack.ts';
import type { DisplayStatus, ResourceRowView } from '../types.ts';

type RowKind = ResourceRowView['kind'];
type Boxes = readonly ResourceBoxBeforeLayout[];

/** The rows from top to bottom, each with its resource types in order of importance. */
const ROWS: readonly (readonly [RowKind, readonly ResourceType[]])[] = [
  ['database', ['mailbox-database', 'availability-group']],
  ['services', ['information-store', 'system-attendant', 'generic']],
  ['identity', ['network-name', 'ip-address']],
  ['disks', ['physical-disk']],
];

const TONES_WORST_FIRST: readonly DisplayStatus[] = ['failed', 'pending', 'offline', 'online'];

/** Returns the full and the short label of a row that has several resources. */
function sharedLabelsOf(plan: Plan, kind: RowKind, boxes: Boxes): readonly [string, string] {
  switch (kind) {
    case 'database':
      return [`${boxes.length} databases`, 'Databases'];
    case 'services':
      return [plan.databases.length > 0 ? 'Exchange services' : 'Services', 'Services'];
    case 'identity':
      return ['Network name and IP address', 'Name and IP'];
    case 'disks': {
      const letters = boxes.map(({ id }) => plan.diskOf[plan.resources[id]?.disk ?? '']?.letter);
      return [
        boxes.length > 2 ? `${boxes.length} disks` : `Disks ${letters.join(' and ')}`,
        'Disks',
      ];
    }
  }
}

/** Merges resources into one row. A resource that fails or starts by itself gives it its name. */
function rowOf(plan: Plan, kind: RowKind, boxes: Boxes): ResourceRowView | null {
  const worstTone = TONES_WORST_FIRST.find((tone) => boxes.some((box) => box.tone === tone));
  const worstBoxes = boxes.filter(({ tone }) => tone === worstTone);
  const [box] = worstBoxes.toSorted((a, b) => (a.progress ?? 0) - (b.progress ?? 0));
  if (!box) return null;
  const { id, tone, progress, replay } = box;
  const [label, shortLabel] =
    worstBoxes.length === 1 ? [box.label, box.label] : sharedLabelsOf(plan, kind, boxes);
  const status = tone === 'online' && kind !== 'database' ? '' : box.statusText;
  return {
    id,
    kind,
    // The longest label leaves no room for a state.
    label: status && kind === 'identity' ? shortLabel : label,
    shortLabel,
    tone,
    statusText: replay ? `replaying ${status}` : status,
    shortStatusText: replay ?? '',
    progress,
    startFault: boxes.find(({ startFault }) => startFault)?.startFault ?? null,
  };
}

/** Groups a node's resources into the rows that the diagram shows by default. */
export function resourceRowsOf(plan: Plan, boxes: Boxes): readonly ResourceRowView[] {
  const boxesOfType = (type: ResourceType): Boxes =>
    boxes.filter(({ id }) => getOrThrow(plan.resources, id).type === type);
  return ROWS.flatMap(([kind, types]) => rowOf(plan, kind, types.flatMap(boxesOfType)) ?? []);
}
