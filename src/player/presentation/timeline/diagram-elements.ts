import { getGroupState, getOrThrow, type Plan, type SimulationEvent, type World } from '#model';

/** Returns the disk array with the given ID, or the disk array that contains the given disk. */
function arrayWith({ scenario, parts, arrayOf }: Plan, part: string) {
  const { kind, number } = getOrThrow(parts, part);
  return kind === 'disk'
    ? scenario.arrays[arrayOf[number] ?? 0]
    : scenario.arrays.find(({ id }) => id === part);
}

/** Returns the ID of the diagram element that shows a cluster object, such as a resource's node. */
function diagramElementIdOf(plan: Plan, world: World, part: string): string {
  const ownerOf = (group: Plan['subject']): string => getGroupState(world, group).owner.value;
  switch (plan.parts[part]?.kind) {
    case 'array':
    case 'controller':
    case 'disk':
      return arrayWith(plan, part)?.node ?? plan.scenario.arrays[0]?.id ?? '';
    case 'group':
      return ownerOf(getOrThrow(plan.groups, part));
    case 'resource':
      return ownerOf(getOrThrow(plan.resources, part).group);
    default:
      return part;
  }
}

/** Returns the ID of the diagram element that shows an event, given the state after that event. */
export function diagramElementOfEvent(
  plan: Plan,
  world: World,
  { subject, values }: SimulationEvent,
): string {
  if ('by' in values && plan.nodeOf[values.by]) return values.by;
  if ('node' in values) return values.node;
  return diagramElementIdOf(plan, world, subject);
}
