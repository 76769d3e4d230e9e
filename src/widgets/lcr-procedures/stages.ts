import { MINUTE, SECOND, type Instant, type Milliseconds, type Scenario } from '#model';
import type { NarratedRun } from '#presentation';
import { formatList } from '../command-output.ts';
import { PROGRESS_SAMPLES, runOf, stateAt, statesLeadingUp } from '../run-states.ts';
import type { Stage, StageSet, WalkthroughState } from '../stages.ts';
import {
  afterRestore,
  beforeEnabling,
  beforeMounting,
  beforeShipping,
  copyingLastLog,
  copyOf,
  withLettersSwapped,
  withOldLogsIntact,
} from './derived-states.ts';

// Each procedure starts after the previous one has ended, so that the log numbers keep rising.

/** The model seeds only a suspended copy. Both actions share an instant, so no frame shows the suspension. */
const CREATION = ['0s suspend-copy SG1', '0s seed-copy SG1'];
const MONITORING_TIME = 40 * MINUTE;
const VERIFICATION = ['50m suspend-copy SG1', '51m resume-copy SG1'];
const ACTIVATION = ['60m fail E', '61m activate-copy SG1', '80m repair E', '81m seed-copy SG1'];
const MAINTENANCE = ['120m suspend-copy SG1', '121m resume-copy SG1'];
const RESEED = ['130m suspend-copy SG1', '131m seed-copy SG1'];

/** The ID of the disk that starts as F. */
const DISK_F = 'E-copy';
/** The ID of the disk that starts as M. */
const DISK_M = 'L-copy';

/** By this time after the copy queue empties, the last log has been replayed. */
const SETTLING_TIME = 5 * SECOND;

type CommandStage = Stage & Required<Pick<Stage, 'precedingStates'>>;
type EventKind = NarratedRun['execution']['occurrences'][number]['kind'];

function timeOf({ execution }: NarratedRun, kind: EventKind): Instant {
  const event = execution.occurrences.find((occurrence) => occurrence.kind === kind);
  if (!event) throw new Error(`the run has no ${kind} event`);
  return event.at;
}

function stateAfter(
  scenario: Scenario,
  actions: readonly string[],
  kind: EventKind,
  delay = 0,
): WalkthroughState {
  const run = runOf(scenario, actions);
  return stateAt(run, timeOf(run, kind) + delay);
}

/** Returns the stage at a time after a command, which the first event of `kind` records. */
function commandEffect(
  scenario: Scenario,
  actions: readonly string[],
  kind: EventKind,
  duration: Milliseconds,
): CommandStage {
  const run = runOf(scenario, actions);
  const start = timeOf(run, kind);
  const end = start + duration;
  return { ...stateAt(run, end), precedingStates: () => statesLeadingUp(run, start, end) };
}

/** Stops part of the way through, so that the disk is visibly filling. */
const seeding = (scenario: Scenario, actions: readonly string[]): CommandStage =>
  commandEffect(scenario, actions, 'seeding-started', 0.6 * scenario.parameters.copySeedDuration);

const beforeSuspending = (scenario: Scenario, actions: readonly string[]): Stage =>
  stateAfter(scenario, actions, 'copy-suspended', -1);
const suspended = (scenario: Scenario, actions: readonly string[]): Stage =>
  commandEffect(scenario, actions, 'copy-suspended', 59 * SECOND);
const resumed = (scenario: Scenario, actions: readonly string[]): Stage =>
  commandEffect(scenario, actions, 'copy-resumed', 7 * SECOND);

const verifying = (scenario: Scenario, ...highlight: readonly string[]): Stage => ({
  ...stateAfter(scenario, VERIFICATION, 'copy-suspended', 30 * SECOND),
  highlight,
});

const notEnabled = (scenario: Scenario): Stage =>
  beforeEnabling(stateAfter(scenario, CREATION, 'seeding-started'));

function firstSeeding(scenario: Scenario): Stage {
  const { precedingStates, ...state } = seeding(scenario, CREATION);
  return { ...state, precedingStates: () => precedingStates().with(0, notEnabled(scenario)) };
}

/** The layers that a reader who has not met log shipping does not need. */
const SHIPPING_LAYERS = ['shipping', 'queues', 'risk'] as const;

/** A stage for an explanation, which is a picture and has no effect to play. */
function simplified(stage: Stage, ...highlight: readonly string[]): Stage {
  const picture = { ...stage, highlight, withheld: ['logs' as const, ...SHIPPING_LAYERS] };
  delete picture.precedingStates;
  return picture;
}

/** The new copy needs every log that was written during seeding. */
const outOfDate = (scenario: Scenario): Stage => ({
  ...beforeShipping(stateAfter(scenario, CREATION, 'seeding-ended')),
  highlight: [DISK_F, 'L'],
  withheld: SHIPPING_LAYERS,
});

/** Copying a log takes a second longer than filling one. */
function fallingBehind(scenario: Scenario): Stage {
  const copyDurationPerLog = scenario.parameters.logGenerationPeriod + SECOND;
  const start = scenario.start + MONITORING_TIME;
  const run = runOf(
    { ...scenario, start, parameters: { ...scenario.parameters, copyDurationPerLog } },
    [],
  );
  return { ...stateAt(run, start), highlight: ['copy queue'] };
}

const diskFailed = (scenario: Scenario): Stage =>
  stateAfter(scenario, ACTIVATION, 'activation-started', -1);
const activating = (scenario: Scenario, kind: EventKind): WalkthroughState =>
  withOldLogsIntact(stateAfter(scenario, ACTIVATION, kind));
const restored = (scenario: Scenario): Stage => afterRestore(activating(scenario, 'copy-restored'));
const relocated = (scenario: Scenario): Stage =>
  beforeMounting(activating(scenario, 'copy-activated'), restored(scenario));

function restoring(scenario: Scenario): WalkthroughState[] {
  const before = diskFailed(scenario);
  return [before, ...PROGRESS_SAMPLES.map((progress) => copyingLastLog(before, progress))];
}

function mounted(scenario: Scenario, relabel = (state: WalkthroughState) => state): Stage {
  return {
    ...relabel(activating(scenario, 'clients-reconnected')),
    precedingStates: () =>
      [relocated(scenario), activating(scenario, 'recovery-started')].map(relabel),
  };
}

function newCopy(scenario: Scenario): Stage {
  const { plan, world, frame } = seeding(scenario, ACTIVATION);
  return withLettersSwapped({ plan, world, frame });
}

function checkMounted(state: WalkthroughState): string {
  const { sides, activeIndex } = copyOf(state).logShipping;
  return formatList({ Mounted: sides[activeIndex].database.isMounted ? 'True' : 'False' });
}

/** The stages of creating, monitoring, verifying, activating, suspending and reseeding an LCR copy. */
export const LCR_STAGES: StageSet = {
  scenario: 'lcr',
  detail: 'parts',
  stages: {
    'not-enabled': notEnabled,
    'simple-empty': (scenario) => simplified(notEnabled(scenario), DISK_F, DISK_M),
    'log-path-set': (scenario) => ({ ...notEnabled(scenario), highlight: [DISK_M] }),
    'database-path-set': (scenario) => ({ ...notEnabled(scenario), highlight: [DISK_F] }),
    seeding: firstSeeding,
    'simple-seeding': (scenario) => simplified(firstSeeding(scenario), DISK_F),
    'simple-behind': outOfDate,
    seeded: (scenario) => stateAfter(scenario, CREATION, 'copy-in-step', SETTLING_TIME),
    'falling-behind': fallingBehind,
    'before-verifying': (scenario) => beforeSuspending(scenario, VERIFICATION),
    'ready-to-verify': verifying,
    'verifying-database': (scenario) => verifying(scenario, DISK_F),
    'verifying-logs': (scenario) => verifying(scenario, DISK_M),
    verified: (scenario) => resumed(scenario, VERIFICATION),
    'disk-failed': diskFailed,
    restored: (scenario) => ({ ...restored(scenario), precedingStates: () => restoring(scenario) }),
    'letters-swapped': (scenario) => ({
      ...withLettersSwapped(relocated(scenario)),
      highlight: [DISK_F, DISK_M],
    }),
    mounted: (scenario) => mounted(scenario, withLettersSwapped),
    'new-copy': newCopy,
    'running-in-place': (scenario) => activating(scenario, 'clients-reconnected'),
    'restored-in-place': (scenario) => ({
      ...relocated(scenario),
      precedingStates: () => restoring(scenario),
    }),
    'mounted-in-place': mounted,
    'before-suspending': (scenario) => beforeSuspending(scenario, MAINTENANCE),
    suspended: (scenario) => suspended(scenario, MAINTENANCE),
    resumed: (scenario) => resumed(scenario, MAINTENANCE),
    'before-reseeding': (scenario) => beforeSuspending(scenario, RESEED),
    'ready-to-reseed': (scenario) => suspended(scenario, RESEED),
    reseeding: (scenario) => seeding(scenario, RESEED),
    reseeded: (scenario) => stateAfter(scenario, RESEED, 'copy-in-step', SETTLING_TIME),
  },
  checks: { mounted: checkMounted },
};
