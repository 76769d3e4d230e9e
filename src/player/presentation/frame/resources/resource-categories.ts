import type { Plan, ResourceType } from '#model';
import type { GroupSummaryView } from '../types.ts';
import type { ResourceBoxBeforeLayout } from './resource-stack.ts';

/** The category and stack level of each resource type. */
export const RESOURCE_CATEGORIES: Readonly<
  Record<ResourceType, { label: string; height: number }>
> = {
  'physical-disk': { label: 'Disks', height: 0 },
  'ip-address': { label: 'Address', height: 0 },
  'network-name': { label: 'Name', height: 1 },
  generic: { label: 'Others', height: 1 },
  'system-attendant': { label: 'Services', height: 2 },
  'information-store': { label: 'Services', height: 2 },
  'availability-group': { label: 'Databases', height: 3 },
  'mailbox-database': { label: 'Database', height: 3 },
};

/** Merges resource boxes in the diagram into one with the worst state and least progress. */
function mergeBoxes(
  label: string,
  boxes: readonly ResourceBoxBeforeLayout[],
  dependsOn: readonly string[],
): ResourceBoxBeforeLayout {
  const tones = boxes.map(({ tone }) => tone);
  const worst = (['failed', 'pending', 'offline'] as const).find((tone) => tones.includes(tone));
  const isPartlyOnline = worst === 'offline' && tones.includes('online');
  const slowestBox = boxes
    .filter(({ progress }) => progress !== null)
    .toSorted((a, b) => (a.progress ?? 0) - (b.progress ?? 0))[0];
  return {
    id: label,
    label,
    tone: isPartlyOnline ? 'pending' : (worst ?? 'online'),
    statusText: slowestBox?.replay ?? '',
    progress: slowestBox?.progress ?? null,
    startFault: boxes.find(({ startFault }) => startFault)?.startFault ?? null,
    dependsOn,
  };
}

/** Merges resource boxes by category if their dependencies cannot be stacked. */
export function groupBoxesByCategory(
  { mainGroup }: Plan,
  boxes: readonly ResourceBoxBeforeLayout[],
): readonly ResourceBoxBeforeLayout[] {
  const categoryOf = (id: string): (typeof RESOURCE_CATEGORIES)[ResourceType] =>
    RESOURCE_CATEGORIES[
      mainGroup.resources.find((resource) => resource.id === id)?.type ?? 'generic'
    ];
  const labels = [...new Set(boxes.map(({ id }) => categoryOf(id).label))];
  return labels.map((label) => {
    const categoryBoxes = boxes.filter(({ id }) => categoryOf(id).label === label);
    const providers = categoryBoxes.flatMap(({ id, dependsOn }) =>
      dependsOn.filter((provider) => categoryOf(provider).height < categoryOf(id).height),
    );
    const box = mergeBoxes(label, categoryBoxes, [
      ...new Set(providers.map((id) => categoryOf(id).label)),
    ]);
    if (label === RESOURCE_CATEGORIES['ip-address'].label) return { ...box, label: 'IP' };
    if (label === RESOURCE_CATEGORIES.generic.label && categoryBoxes.length === 1)
      return { ...box, label: categoryBoxes[0]?.label ?? label };
    return box;
  });
}

const SUMMARY_LABELS = {
  online: 'online',
  failed: 'failed',
  offline: 'stopped',
  pending: 'starting',
};

/** Summarises all resources as one status with their average progress. */
export function groupSummaryOf(
  { mainGroup, mailboxServers }: Plan,
  boxes: readonly ResourceBoxBeforeLayout[],
): GroupSummaryView {
  const { tone } = mergeBoxes('', boxes, []);
  const isStopping = boxes.some((box) => box.isStopping);
  const isDown = tone === 'failed' || (tone === 'offline' && !isStopping);
  const fractions = boxes.map((box) => box.progress ?? (box.tone === 'online' ? 1 : 0));
  const done = fractions.reduce((sum, fraction) => sum + fraction, 0) / fractions.length;
  return {
    ...(!mailboxServers.includes(mainGroup) && { role: mainGroup.name }),
    tone: isStopping ? 'pending' : tone,
    statusText: isStopping ? 'stopping' : SUMMARY_LABELS[tone],
    progress: isDown || tone === 'online' ? null : Math.round(done * 100) / 100,
  };
}
