import { getOrThrow } from '#helpers';
import type { Refusal } from './core/wording/refusals.ts';
import type { ResolvedResource } from './core/scenario/group-plan.ts';
import type {
  Node,
  EventKind,
  SingleTargetAction,
  RunContext,
  MessageDefinition,
  EventMessageFunctionOrDefinition,
} from './subsystem.ts';

/**
 * The `run` function of a task. If subsystem.ts declared this type, TypeScript would omit its import
 * from the declaration files of the subsystems that extend that module.
 */
export type TaskHandler = (context: RunContext, subject: number, index: number) => void;

type CollectionGetter<Item> = (context: RunContext) => readonly Item[];

/** Creates a task handler that first looks up the task's target, such as a node, by index. */
export const taskHandlerFactory =
  <Item>(getItems: CollectionGetter<Item>) =>
  (handle: (context: RunContext, item: Item, index: number) => void): TaskHandler =>
  (context, itemIndex, index) =>
    handle(context, getItems(context)[itemIndex] as Item, index);

/** Creates an action handler that first looks up the action's target, such as a node, by ID. */
export const actionHandlerFactory =
  <Item>(getItems: CollectionGetter<Item>) =>
  <HandledAction extends SingleTargetAction>(
    perform: (context: RunContext, item: Item, action: HandledAction) => Refusal | null,
  ) =>
  (context: RunContext, action: HandledAction): Refusal | null => {
    const { index } = getOrThrow(context.plan.parts, action.part);
    return perform(context, getItems(context)[index] as Item, action);
  };

const nodes = ({ world }: RunContext): readonly Node[] => world.nodes;
const resources = ({ plan }: RunContext): readonly ResolvedResource[] => plan.allResources;

export const nodeTaskHandler = taskHandlerFactory(nodes);
export const nodeActionHandler = actionHandlerFactory(nodes);
export const diskTaskHandler = taskHandlerFactory(({ world }) => world.disks);
/** Creates a handler for a scheduled task on a group. Its `index` argument is the partition. */
export const groupTaskHandler = taskHandlerFactory(({ plan }) => plan.allGroups);
export const resourceTaskHandler = taskHandlerFactory(resources);
export const resourceActionHandler = actionHandlerFactory(resources);

/** Expands an event message's short form to a full definition (default log level: `decision`). */
export function normalizeMessage<Kind extends EventKind>(
  spec: EventMessageFunctionOrDefinition<Kind>,
): MessageDefinition<Kind> {
  const definition = typeof spec === 'function' ? { describe: spec } : spec;
  return { logLevel: 'decision', ...definition };
}

/** Defines an event message that appears in the event log but is not announced to the reader. */
export const defineLogOnlyMessage = <Kind extends EventKind>(
  describe: MessageDefinition<Kind>['describe'],
): EventMessageFunctionOrDefinition<Kind> => ({ logLevel: 'step', describe });

/** Defines a message that appears only in the detailed log. */
export const defineDetailLevelMessage = <Kind extends EventKind>(
  describe: MessageDefinition<Kind>['describe'],
): EventMessageFunctionOrDefinition<Kind> => ({ logLevel: 'detail', describe });

/** Defines a message for a fault that has not been detected yet. */
export const defineUndetectedFaultMessage = <Kind extends EventKind>(
  describe: MessageDefinition<Kind>['describe'],
): EventMessageFunctionOrDefinition<Kind> => ({ isUndetectedFault: true, describe });
