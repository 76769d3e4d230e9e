import { getOrThrow } from '#helpers';
import type { ButtonContext } from '../../subsystem.ts';
import { subsystems } from '../../subsystems.ts';
import { withServerNames } from '../../core/wording/server-names.ts';

const actionEntries = subsystems.flatMap(({ actions = {} }) => Object.entries(actions));

/** A button that performs an action on a cluster component. */
export interface ActionButton {
  /** The action text, such as `power-off NODE1`. */
  readonly action: string;
  /** The ID of the part or site that the action is about. */
  readonly part: string;
  /** The button label, such as `Power off NODE1`. */
  readonly label: string;
  /** True if the action causes a fault; false for repairs and moves. */
  readonly causesFault: boolean;
  /** True for a fault that leaves the service running for now. */
  readonly isLatent?: true;
  /** True if the action can end an outage or restore redundancy. */
  readonly isRepair?: true;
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
    const isLatent = button.isLatent === true || button.isLatent?.(buttonContext);
    return (button.argumentChoices?.(buttonContext) ?? ['']).map((argument) => ({
      action: `${verb} ${part} ${argument}`.trimEnd(),
      part,
      label: withServerNames(context.plan, button.label(buttonContext, argument)),
      causesFault: button.causesFault ?? false,
      ...(isLatent && { isLatent: true }),
      ...(button.isRepair && { isRepair: true }),
    }));
  });
}
