import {
  listClusterComponents,
  type Action,
  type Milliseconds,
  type ClusterComponentKind,
  type Plan,
} from '#model';
import { RECOVERY_DELAYS, FAILURE_RATES, type FailureRateName } from './failure-rates.ts';
import type { CrashRateAndRepairTime } from './types.ts';

export interface LabelledAction {
  readonly text: string;
  readonly action: Action;
}

/** Describes how a cluster component, such as a node or disk, can fail and be repaired. */
export interface FailureMode {
  readonly kind: FailureRateName;
  readonly part: string;
  /** The name of the seeded random stream that determines the failure times. */
  readonly stream: string;
  readonly perYear: number;
  readonly failureAction: LabelledAction;
  /** The action that repairs the component, or null if it needs no repair. */
  readonly repairAction: LabelledAction | null;
  /** The mean time to repair. */
  readonly meanRepairMs: Milliseconds;
}

/** Builds a simulator action, such as `power-off NODE1`, from a verb and its target. */
export function labelledActionOf(verb: string, part: string): LabelledAction {
  const action = verb === 'move' ? { verb, part, to: null } : { verb, part };
  return { text: `${verb} ${part}`, action };
}

/** The fault kind, failure verb and repair verb for each kind of component. */
const FAULT_VERBS: Partial<
  Record<ClusterComponentKind, readonly [FailureRateName, string, string]>
> = {
  node: ['server-hardware', 'power-off', 'power-on'],
  feed: ['power', 'fail', 'repair'],
  switch: ['network', 'cut', 'mend'],
  network: ['network', 'cut', 'mend'],
  link: ['link', 'cut', 'mend'],
  cable: ['cable', 'cut', 'mend'],
  path: ['storage-path', 'cut', 'mend'],
  controller: ['controller', 'fail', 'repair'],
  array: ['array', 'fail', 'repair'],
  disk: ['disk', 'fail', 'repair'],
  witness: ['witness', 'fail', 'repair'],
};

/** Lists every random failure that the components of a cluster can have. */
export function failureModesOf(
  plan: Plan,
  { crashesAYear, comesAfterMs }: CrashRateAndRepairTime,
): readonly FailureMode[] {
  const { scenario, mainGroup } = plan;
  const crashes = scenario.nodes.map(({ id }) => ({
    kind: 'server' as const,
    part: id,
    stream: `crash ${id}`,
    perYear: crashesAYear,
    failureAction: labelledActionOf('power-off', id),
    repairAction: labelledActionOf('power-on', id),
    meanRepairMs: RECOVERY_DELAYS.meanRestartMs,
  }));
  // If a network has switches, the switches fail individually instead of the whole network.
  const failsAsOneUnit = (id: string): boolean =>
    scenario.networks.every((network) => network.id !== id || network.switches.length === 0);
  const componentFailures = listClusterComponents(scenario).flatMap(
    ({ id, kind: partKind }): FailureMode[] => {
      const verbs = FAULT_VERBS[partKind];
      if (!verbs || !failsAsOneUnit(id)) return [];
      const [kind, failureVerb, repairVerb] = verbs;
      return [
        {
          kind,
          part: id,
          stream: id,
          perYear: FAILURE_RATES[kind].perYear ?? 0,
          failureAction: labelledActionOf(failureVerb, id),
          repairAction: labelledActionOf(repairVerb, id),
          meanRepairMs: comesAfterMs,
        },
      ];
    },
  );
  const storeCrashes = mainGroup.resources
    .filter(({ type }) => type === 'information-store')
    .map(({ id }) => ({
      kind: 'mail-store' as const,
      part: id,
      stream: id,
      perYear: FAILURE_RATES['mail-store'].perYear,
      failureAction: labelledActionOf('crash', id),
      repairAction: null,
      meanRepairMs: 0,
    }));
  return [...crashes, ...componentFailures, ...storeCrashes];
}
