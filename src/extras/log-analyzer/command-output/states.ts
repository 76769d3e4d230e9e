// The states that the status commands print, each with the slug of its stated cause.
import { COPY_STATUS_CAUSES } from '../stated-causes/copy-statuses.ts';

export type States = ReadonlyMap<string, string>;

const normalise = (state: string): string => state.toLowerCase().replaceAll(/[ *]|\.{3}$/g, '');

const statesOf = (bySlug: Readonly<Record<string, readonly string[]>>): States =>
  new Map(
    Object.entries(bySlug).flatMap(([slug, states]) =>
      states.map((state) => [normalise(state), slug]),
    ),
  );

const PENDING = ['Pending', 'Online Pending', 'Offline Pending'];

export const STATES = {
  copy: statesOf(
    Object.fromEntries(
      Object.entries(COPY_STATUS_CAUSES).map(([slug, cause]) => [slug, cause.copyStatuses ?? []]),
    ),
  ),
  index: statesOf({
    'copy-working': ['Healthy', 'HealthyAndUpgrading', 'NotApplicable', 'Disabled'],
    'content-index': ['Failed', 'FailedAndSuspended'],
    'content-index-not-ready': ['Suspended', 'AutoSuspended', 'Crawling', 'Seeding', 'Unknown'],
  }),
  check: statesOf({
    'health-checks-passed': ['Passed'],
    'health-check-failed': ['Failed', 'Warning'],
  }),
  node: statesOf({
    'cluster-working': ['Up'],
    'node-down': ['Down', 'Joining', 'Isolated'],
    'node-paused': ['Paused'],
    quarantine: ['Quarantined'],
  }),
  group: statesOf({
    'cluster-working': ['Online'],
    'group-failed': ['Failed'],
    'group-offline': ['Offline', 'PartialOnline', 'Partially Online', ...PENDING],
  }),
  resource: statesOf({
    'cluster-working': ['Online'],
    'resource-failed': ['Failed'],
    'resource-offline': ['Offline', ...PENDING],
  }),
  network: statesOf({
    'cluster-working': ['Up'],
    'network-not-up': ['Failed', 'Unreachable', 'Unavailable', 'Down', 'Partitioned'],
  }),
  replica: statesOf({
    'replicas-listing': ['SYNCHRONIZED', 'SYNCHRONIZING', 'CONNECTED', 'HEALTHY'],
    'replica-disconnected': ['DISCONNECTED'],
    'not-synchronizing': ['NOT SYNCHRONIZING', 'NOT_HEALTHY'],
    reverting: ['REVERTING'],
  }),
  // Get-Service prints StartPending, and sc.exe START_PENDING.
  service: statesOf({
    'service-running': ['Running'],
    'service-stopped': ['Stopped', 'StartPending', 'StopPending', 'START_PENDING', 'STOP_PENDING'],
  }),
  adapter: statesOf({
    'adapters-listing': ['Up'],
    'adapter-not-up': ['Disconnected', 'Disabled', 'Not Present'],
  }),
};
const ALL_STATES: States = new Map(Object.values(STATES).flatMap((states) => [...states]));

/** A value of this length can be the first line of a wrapped state, such as `FailedAndSus`. */
const MIN_WRAPPED_LENGTH = 10;

/** Format-Table shortens a long state to, for example, `Disconnected...`. */
function possibleCauses(states: States, printed: string): string[] {
  const start = normalise(printed);
  const exact = states.get(start);
  if (exact !== undefined) return [exact];
  if (start.length < (printed.endsWith('...') ? 1 : MIN_WRAPPED_LENGTH)) return [];
  return [...states].filter(([state]) => state.startsWith(start)).map(([, slug]) => slug);
}

/** Returns undefined if the state is unknown, or is shortened so far that it is ambiguous. */
export function causeOfState(states: States, printed: string): string | undefined {
  const [slug, ...others] = possibleCauses(states, printed);
  return others.every((other) => other === slug) ? slug : undefined;
}

/** True for any command's state. The capital letter tells it from a word in a sentence. */
export const isStateWord = (word: string): boolean =>
  /^\*?[A-Z][A-Za-z *._]+$/.test(word) && possibleCauses(ALL_STATES, word).length > 0;
