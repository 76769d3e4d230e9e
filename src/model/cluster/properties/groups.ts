import {
  initialValueWithoutCause,
  type ValueWithCause,
} from '../../core/kernel/value-with-cause.ts';
import type { ResolvedResourceGroup } from '../../core/scenario/group-plan.ts';
import type { RunContext } from '../../subsystem.ts';
import { parseNodeList, textPropertyOverride } from './read.ts';

/** Returns the preferred owners, best first. The Cluster Group ignores this list (KB 299631). */
export function preferredOwnersOf(
  context: RunContext,
  group: ResolvedResourceGroup,
): ValueWithCause<readonly string[]> {
  if (context.plan.quorum?.group === group) return initialValueWithoutCause([]);
  const override = textPropertyOverride(context, group.id, 'PreferredOwners');
  return override ? parseNodeList(override) : initialValueWithoutCause(group.preferredOwners);
}

/** Returns the group's AutoFailbackType: `allow` or `prevent`. */
export function autoFailbackTypeOf(
  context: RunContext,
  group: ResolvedResourceGroup,
): ValueWithCause<string> {
  const defaultType = group.failback === 'prevent' ? 'prevent' : 'allow';
  return (
    textPropertyOverride(context, group.id, 'AutoFailbackType') ??
    initialValueWithoutCause(defaultType)
  );
}
