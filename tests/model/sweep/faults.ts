import {
  planOf,
  seededRandomIntegerBelow,
  type Action,
  type Plan,
  type Run,
  type TimedAction,
} from '#model';
import { loadScenario, loadScenarioFile } from '#authoring';
import { everyAction } from '../support/random-runs.ts';
import { TEST_CLUSTERS, planWithSeed } from '../support/test-clusters.ts';

/** A cluster to test, with a name that identifies it in a failure report. */
interface Cluster {
  readonly name: string;
  readonly planWith: (seed: number) => Plan;
}

function builtIn(name: string): Cluster {
  return { name, planWith: (seed) => planOf({ ...loadScenario(name), seed }) };
}

const fourMemberDag = loadScenarioFile(
  `${import.meta.dirname}/four-member-dag.yaml`,
  'four-member-dag.yaml',
);

/** Availability groups, DAGs and shared-disk clusters each get a third of the runs. */
const FAMILIES: readonly (readonly Cluster[])[] = [
  ['ag-three-replicas', 'ag-two-replicas', 'ag-no-witness', 'ag-faults-2016'].map(builtIn),
  [
    ...['dag', 'dag-two-sites', 'dag-dac'].map(builtIn),
    { name: 'four-member-dag.yaml', planWith: (seed) => planOf({ ...fourMemberDag, seed }) },
  ],
  [
    ...['scc-two-nodes', 'three-nodes', 'two-sites', 'two-sites-today'].map(builtIn),
    ...TEST_CLUSTERS.map((options) => ({
      name: JSON.stringify(options),
      planWith: (seed: number) => planWithSeed(options, seed),
    })),
  ],
];

/** The verb that repairs each fault, or null if the cluster recovers without an administrator. */
const REPAIRS = {
  'power-off': 'power-on',
  'shut-down': 'power-on',
  restart: null,
  hang: 'wake',
  'hang-service': null,
  crash: null,
  'stop-cluster-service': 'start-cluster-service',
  cut: 'mend',
  isolate: 'mend',
  firewall: 'mend',
  fail: 'repair',
} as const;

type FaultVerb = keyof typeof REPAIRS;

const FAULT_VERBS = Object.keys(REPAIRS) as readonly FaultVerb[];

/** Upper limits for the delay between actions, from none to well beyond every cluster timeout. */
const PAUSE_LIMITS_MS = [1, 1_500, 12_000, 25_000, 25_000, 90_000, 400_000];

/** Long enough for any shutdown or boot to finish. */
const SECOND_REPAIR_DELAY_MS = 600_000;

/** Returns the next random integer below a limit. */
type Draw = (limit: number) => number;

function pick<Item>(draw: Draw, items: readonly Item[]): Item {
  return items[draw(items.length)] as Item;
}

/** Picks the verb first, so that node faults are as common as faults in the many cables. */
function pickFault(draw: Draw, actions: readonly Action[]): Action {
  const verbs = FAULT_VERBS.filter((verb) => actions.some((action) => action.verb === verb));
  const verb = pick(draw, verbs);
  return pick(
    draw,
    actions.filter((action) => action.verb === verb),
  );
}

/** Returns two or three faults and their repairs, which can overlap in any order. */
function faultsAndRepairs(draw: Draw, plan: Plan): readonly TimedAction[] {
  const pause = (): number => draw(pick(draw, PAUSE_LIMITS_MS));
  const actions = everyAction(plan);
  const faults: TimedAction[] = [];
  const repairs: TimedAction[] = [];
  let at = pick(draw, [0, plan.scenario.start]);
  for (let remaining = 2 + draw(2); remaining > 0; remaining -= 1) {
    at += pause();
    const action = pickFault(draw, actions);
    faults.push({ at, action });
    const verb = REPAIRS[action.verb as FaultVerb];
    const repair = actions.find((other) => other.verb === verb && other.part === action.part);
    if (repair) repairs.push({ at: at + pause() + pause(), action: repair });
  }
  const timedActions = [...faults, ...repairs].toSorted((a, b) => a.at - b.at);
  // A repair can be refused, for example during a shutdown, so each is tried twice more.
  const lastActionAt = timedActions.at(-1)?.at ?? at;
  const repairRetries = [1, 2].flatMap((round) =>
    repairs.map(({ action }) => ({ at: lastActionAt + round * SECOND_REPAIR_DELAY_MS, action })),
  );
  return [...timedActions, ...repairRetries];
}

/** One randomly generated run of faults and repairs, and the name of the cluster it runs on. */
export interface FaultRun extends Run {
  readonly name: string;
}

/** Returns the run with this number, on a random cluster unless a built-in scenario is named. */
export function faultRun(sweepSeed: number, runNumber: number, scenario?: string): FaultRun {
  let draws = 0;
  const draw: Draw = (limit) =>
    seededRandomIntegerBelow(limit, sweepSeed, `run ${runNumber}`, (draws += 1));
  const { name, planWith } = scenario ? builtIn(scenario) : pick(draw, pick(draw, FAMILIES));
  const plan = planWith(1 + draw(1_000));
  return { name, plan, actions: faultsAndRepairs(draw, plan) };
}
