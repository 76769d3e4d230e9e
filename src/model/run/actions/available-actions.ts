import { getOrThrow } from '../../core/kernel/lookup.ts';
import type { ButtonContext } from '../../subsystem.ts';
import { subsystems } from '../../subsystems.ts';
import { withServerNames } from '../../core/wording/server-names.ts';

const actionEntries = subsystems.flatMap(({ actions = {} }) => Object.entries(actions));

/** A button that performs an action on a cluster component. */
export interface ActionButton {
  /** The action text, such as `power-off NODE1`. */
  readonly action: string;
  /** The button label, such as `Power off NODE1`. */
  readonly label: string;
  /** True if the action causes a fault; false for repairs and moves. */
  readonly breaks: boolean;
  /** True for a fault that leaves the service running for now. */
  readonly isQuiet?: true;
  /** True if the action can end an outage or restore redundancy. */
  readonly repairs?: true;
}

/** Returns the action buttons that are currently available for a component, in subsystem order. */
export function availableActions(
  context: Omit<ButtonContext, 'part' | 'kind'>,
  part: string,
): readonly ActionButton[] {
  const { kind } = getOrThrow(context.plan.parts, part);
  const buttonContext = { ...context, part, kind };
  return actionEntries.flatMap(([verb, { targetKinds, button }]) => {
    if (!button || !targetKinds.includes(kind) || !button.isAvailable(buttonContext)) return [];
    const isQuiet = button.isQuiet === true || button.isQuiet?.(buttonContext);
    return (button.words?.(buttonContext) ?? ['']).map((argument) => ({
      action: `${verb} ${part} ${argument}`.trimEnd(),
      label: withServerNames(context.plan, button.label(buttonContext, argument)),
      breaks: button.breaks ?? false,
      ...(isQuiet && { isQuiet: true }),
      ...(button.repairs && { repairs: true }),
    }));
  });
}
