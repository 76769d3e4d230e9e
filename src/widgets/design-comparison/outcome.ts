// Adds a picture and a reason to a result of the comparison table.
import { getById } from '#helpers';
import { actionsOfScriptedRun, planOf, type Scenario } from '#model';
import { narrateRun, type Frame } from '#presentation';
import { designStateOf, type DesignState } from './design-state.ts';
import { UNSTRETCHED_CCR_LOST } from './documented-results.ts';
import { reasonOf } from './one-failure-text.ts';
import { DELETED_MAILBOX } from './protection-designs.ts';
import { cellOf, faultScenarioOf } from './table.ts';
import type {
  Cell,
  DesignId,
  DocumentedResultCell,
  FaultId,
  SimulatedResultCell,
} from './types.ts';

export interface DesignOutcome {
  readonly design: DesignId;
  readonly cell: Cell;
  /** True if the design recovers automatically or with its copy. */
  readonly isProtected: boolean;
  readonly headline: string;
  readonly reason: string;
  readonly state: DesignState;
  /** Says when the design is in `state`. */
  readonly moment: string;
}

type Picture = Pick<DesignOutcome, 'isProtected' | 'state' | 'moment'>;

const DURING_OUTAGE = 'During the outage';

function recoveryMomentOf({ lastVerb }: SimulatedResultCell, { servers }: DesignState): string {
  if (lastVerb === 'activate-copy') return 'After activation';
  if (lastVerb === 'move') return 'After manual failover';
  return servers[0] === 'active' ? 'After the restart' : 'After failover';
}

/** Shows a protected design after its recovery, and any other design during its outage. */
function simulatedPictureOf(
  scenario: Scenario,
  fault: FaultId,
  cell: SimulatedResultCell,
): Picture {
  const plan = planOf(scenario);
  const actions = actionsOfScriptedRun(plan, getById(scenario.tries, fault));
  const narrated = narrateRun({ plan, actions });
  const frameOf = (kind: 'service-lost' | 'service-restored'): Frame => {
    const event = narrated.execution.occurrences.find((occurrence) => occurrence.kind === kind);
    if (event) return narrated.frameAt(event.at);
    throw new Error(
      `the run "${fault}" of scenario "${scenario.id}" must have an outage that ends`,
    );
  };
  const outage = frameOf('service-lost');
  const restored = designStateOf(frameOf('service-restored'), outage);
  const isProtected = cell.recovery === 'automatic' || restored.disks[1] === 'in-use';
  return isProtected
    ? { isProtected, state: restored, moment: recoveryMomentOf(cell, restored) }
    : { isProtected, state: designStateOf(outage, outage), moment: DURING_OUTAGE };
}

/** Only a design with a server and a copy at a second site recovers from the loss of the first. */
function lostSitePictureOf({ nodes, copies }: Scenario, cell: Cell): Picture {
  if (cell.recovery === 'never') {
    const state: DesignState = {
      servers: nodes.map(() => 'lost'),
      disks: ['lost', ...copies.map(() => 'lost' as const)],
      sites: ['lost'],
    };
    return { isProtected: false, state, moment: DURING_OUTAGE };
  }
  const state: DesignState = {
    servers: ['lost', 'active'],
    disks: ['lost', 'in-use'],
    sites: ['lost', 'intact'],
  };
  const moment =
    cell.kind === 'computed' ? recoveryMomentOf(cell, state) : 'If stretched, after failover';
  return { isProtected: true, state, moment };
}

function purgePictureOf({ nodes, copies }: Scenario, { lossLevel }: DocumentedResultCell): Picture {
  const isProtected = lossLevel !== 'backup';
  const state: DesignState = {
    servers: nodes.map((_, index) => (index === 0 ? 'active' : 'passive')),
    disks: ['purged', ...copies.map(() => (isProtected ? 'not-yet-purged' : 'purged'))],
  };
  return { isProtected, state, moment: `After ${DELETED_MAILBOX}’s mailbox is deleted` };
}

function pictureOf(scenario: Scenario, fault: FaultId, cell: Cell): Picture {
  if (fault === 'site-lost') return lostSitePictureOf(scenario, cell);
  return cell.kind === 'computed'
    ? simulatedPictureOf(scenario, fault, cell)
    : purgePictureOf(scenario, cell);
}

function computeOutcome(
  design: DesignId,
  scenario: Scenario,
  fault: FaultId,
  cell: Cell,
): DesignOutcome {
  const { state, ...picture } = pictureOf(scenario, fault, cell);
  const isSimulated = cell.kind === 'computed';
  return {
    design,
    cell,
    ...picture,
    state: design === 'scr' ? { sites: ['intact', 'intact'], hasStandby: true, ...state } : state,
    headline: isSimulated ? `Down for ${cell.text.replaceAll(' ', '\u00A0')}` : cell.brief.text,
    reason: isSimulated ? reasonOf(cell, state) : cell.reason,
  };
}

/** Caches each scenario's outcomes, because several pages and their Markdown exports show them. */
const outcomeCache = new WeakMap<Scenario, Map<FaultId, DesignOutcome>>();

export function outcomeOf(
  design: DesignId,
  fault: FaultId,
  builtIn: (id: string) => Scenario,
): DesignOutcome {
  const scenario = builtIn(faultScenarioOf(design));
  const outcomes = outcomeCache.get(scenario) ?? new Map<FaultId, DesignOutcome>();
  const outcome =
    outcomes.get(fault) ?? computeOutcome(design, scenario, fault, cellOf(design, scenario, fault));
  outcomeCache.set(scenario, outcomes.set(fault, outcome));
  return outcome;
}

/** Like `outcomeOf`, but CCR keeps both nodes at one site, as it does for every other failure. */
export function unstretchedOutcomeOf(
  design: DesignId,
  fault: FaultId,
  builtIn: (id: string) => Scenario,
): DesignOutcome {
  return design === 'ccr' && fault === 'site-lost'
    ? computeOutcome(design, builtIn(faultScenarioOf(design)), fault, UNSTRETCHED_CCR_LOST)
    : outcomeOf(design, fault, builtIn);
}
