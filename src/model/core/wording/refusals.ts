import type { Plan } from '../scenario/plan.ts';
import { atSentenceStart, connectionName } from './names.ts';

/** The reason why an action is not possible in the current state. The action changed nothing. */
export interface Refusal {
  /** A machine-readable identifier for the reason. */
  readonly code: string;
  /** One or two sentences that explain the problem and how to fix it. */
  readonly text: string;
  /** `text` without the command that it suggests, for a page that has nowhere to type one. */
  readonly plainText?: string;
}

/** Display text for internal state names. */
const STATE_LABELS: Readonly<Record<string, string>> = {
  booting: 'still starting',
  'shutting-down': 'shutting down',
  'online-pending': 'still coming online',
  'offline-pending': 'going offline',
  cut: 'disconnected',
  up: 'running',
  well: 'running',
};

export function describeState(state: string): string {
  return STATE_LABELS[state] ?? state.replaceAll('-', ' ');
}

export function createRefusal(code: string, text: string): Refusal {
  return { code, text };
}

/** Creates a refusal that ends by suggesting a command. `advice` has no final full stop. */
export function refuseWithCommand(code: string, advice: string, command: string): Refusal {
  return { code, text: `${advice}: \`${command}\`.`, plainText: `${advice}.` };
}

function alreadyPhrase(state: string): string {
  if (state.startsWith('not ')) return `is ${state}`;
  if (state === 'failed' || state === 'crashed') return `has already ${state}`;
  return `is already ${describeState(state).replace(/^still /, '')}`;
}

/** Returns a singular name for a component. An array's own name can be plural: `NODE1’s disks`. */
function subjectOf(plan: Plan, part: string): string {
  const kind = plan.parts[part]?.kind;
  if (kind === 'array')
    return `the disk array${plan.scenario.arrays.length > 1 ? ` "${part}"` : ''}`;
  const host = plan.scenario.nodes.find(({ id }) => part.endsWith(`.${id}`))?.id;
  return kind === 'database-copy' && host
    ? `the copy of ${part.slice(0, -host.length - 1)} on ${host}`
    : connectionName(plan, part);
}

/** Refuses an action because the component is already in `state`, such as `not paused`. */
export function refuseAlreadyInState(plan: Plan, part: string, state: string): Refusal {
  const name = atSentenceStart(subjectOf(plan, part));
  return createRefusal('already-so', `${name} ${alreadyPhrase(state)}.`);
}

/** Refuses an action that requires a running operating system. */
export function refuseOperatingSystemNotRunning(node: string, state: string): Refusal {
  const text = `${node} is ${describeState(state)}. This action requires a running operating system.`;
  return createRefusal('system-not-up', text);
}
