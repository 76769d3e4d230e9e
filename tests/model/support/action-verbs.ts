import { targetKindsForVerb, actionVerbs, type ClusterComponentKind } from '#model';
import { numericArgumentUnitOf } from '../../../src/model/run/actions/action-registry.ts';

/** Returns the verbs whose only argument is a component, with the component kinds that each accepts. */
export function plainVerbs(): Readonly<Record<string, readonly ClusterComponentKind[]>> {
  return Object.fromEntries(
    actionVerbs()
      .filter((verb) => verb !== 'move' && verb !== 'set' && !numericArgumentUnitOf(verb))
      .map((verb) => [verb, targetKindsForVerb(verb)]),
  );
}
