import { capitalised, getOrThrow } from '#helpers';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import { inSentence, nameOf, withDefiniteArticle } from '../../core/wording/names.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type {
  ActionDefinition,
  Actions,
  NodeScopedAction,
  ButtonContext,
  RunContext,
} from '../../subsystem.ts';
import {
  START_FAULT_NAMES,
  startFaultReasonsFor,
  START_FAULT_DEFINITIONS,
  type StartFaultDefinition,
} from './definitions.ts';
import type { StartFailureReason } from '../../core/scenario/types.ts';

/** Returns the kinds of startup fault that can be injected into a component. */
function startFaultReasonsOf(
  { resources, parts, quorum, scenario }: Plan,
  part: string,
): readonly StartFailureReason[] {
  const type =
    resources[part]?.type ??
    (getOrThrow(parts, part).kind === 'sql-server' ? 'sql-server' : 'node');
  return type === 'node' && !quorum ? [] : startFaultReasonsFor(type, scenario.profile);
}

/** Injects a fault that stops a component from starting. It has no effect until the next start. */
function preventStart(context: RunContext, { part, option, on }: NodeScopedAction): Refusal | null {
  const { plan, world } = context;
  const reasons = startFaultReasonsOf(plan, part);
  const [defaultReason] = reasons;
  const name = inSentence(nameOf(plan, part));
  if (defaultReason === undefined)
    return createRefusal('always-starts', `The simulation cannot make ${name} fail at startup.`);
  const reason = reasons.find((candidate) => candidate === (option ?? defaultReason));
  if (reason === undefined)
    return createRefusal(
      'other-reason',
      `The "${option ?? defaultReason}" option is not available for ${name} on this version of Windows. Use "${reasons.join('" or "')}" instead.`,
    );
  const onlyNode = on ?? null;
  if (
    world.startFaults.some(
      ({ part: faultPart, onlyOnNode: faultNode }) => faultPart === part && faultNode === onlyNode,
    )
  )
    return createRefusal(
      'already-so',
      `A ${reason === 'port' || reason === 'certificate' ? 'connection' : 'startup'} fault is already being simulated for ${name}${onlyNode === null || onlyNode === part ? '' : ` on ${onlyNode}`}.`,
    );
  const values = { part, reason, only: onlyNode };
  const cause = context.record('start-prevented', part, values, eventReasonForUserAction());
  world.startFaults = [
    ...world.startFaults,
    { part, reason, onlyOnNode: onlyNode, cause, isRevealed: false },
  ];
  return null;
}

/** Removes all start faults from a component. */
function repairStart(context: RunContext, part: string): Refusal | null {
  const { plan, world } = context;
  const partFaults = world.startFaults.filter((startFault) => startFault.part === part);
  const [first] = partFaults;
  if (!first)
    return createRefusal(
      'already-so',
      `There is nothing to repair, because ${inSentence(nameOf(plan, part))} has no startup or connection fault.`,
    );
  context.record(
    'start-repaired',
    part,
    { part, reason: first.reason },
    eventReasonForUserAction(partFaults),
  );
  world.startFaults = world.startFaults.filter((startFault) => startFault.part !== part);
  // Let resources and replicas that the fault was blocking try again.
  context.recheck();
  return null;
}

const hasStartFault = ({ world, part }: ButtonContext): boolean =>
  world.startFaults.some((startFault) => startFault.part === part);

/** Returns the startup fault that a component's button injects by default. */
function defaultReasonOf({ plan, part }: ButtonContext): StartFailureReason | undefined {
  return startFaultReasonsOf(plan, part)[0];
}

export const startFaultActions = {
  refuse: {
    targetKinds: ['resource', 'node', 'sql-server'],
    options: START_FAULT_NAMES,
    acceptsNode: true,
    button: {
      label(buttonContext) {
        const { injectPhrase } = START_FAULT_DEFINITIONS[defaultReasonOf(buttonContext) ?? 'fails'];
        return capitalised(
          injectPhrase(withDefiniteArticle(nameOf(buttonContext.plan, buttonContext.part))),
        );
      },
      causesFault: true,
      isLatent: true,
      isAvailable: (buttonContext) =>
        defaultReasonOf(buttonContext) !== undefined && !hasStartFault(buttonContext),
    },
    perform: preventStart,
  } satisfies ActionDefinition<NodeScopedAction>,
  repair: {
    targetKinds: ['resource', 'node', 'sql-server'],
    button: {
      label({ plan, world, part }) {
        const fault = world.startFaults.find((candidate) => candidate.part === part);
        const { repairPhrase, repairLabel = repairPhrase }: StartFaultDefinition =
          START_FAULT_DEFINITIONS[fault?.reason ?? 'fails'];
        return capitalised(repairLabel(withDefiniteArticle(nameOf(plan, part))));
      },
      isRepair: true,
      isAvailable: hasStartFault,
    },
    perform: (context, { part }) => repairStart(context, part),
  },
} satisfies Actions;
