// Three rules that a passive node could follow when the heartbeats stop, each tried on two failures.
import { actionsOfScriptedRun, planOf, type Scenario } from '#model';
import { narrateRun } from '#presentation';
import type { SharedDiskState, TakeoverFailure, TakeoverResults } from './shared-disk.ts';

/** The built-in cluster in which only the private network carries heartbeats. */
export const TAKEOVER_SCENARIO = 'scc-split';

const ACTIONS = { power: '0s power-off NODE1', network: '0s cut private' } as const;

/** The model always uses the quorum disk, so only that rule can be simulated. */
function simulateArbitration(scenario: Scenario, failure: TakeoverFailure): SharedDiskState {
  const plan = planOf(scenario);
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: [ACTIONS[failure]] }) });
  const { owner, service } = run.frameAt(run.end);
  return { failure, writers: service === 'online' ? [owner] : [], quorumHolder: owner };
}

export function takeoverResultsOf(scenario: Scenario): TakeoverResults {
  return {
    wait: [
      { failure: 'power', writers: [] },
      { failure: 'network', writers: ['NODE1'] },
    ],
    'take-over': [
      { failure: 'power', writers: ['NODE2'] },
      { failure: 'network', writers: ['NODE1', 'NODE2'] },
    ],
    'quorum-disk': [
      simulateArbitration(scenario, 'power'),
      simulateArbitration(scenario, 'network'),
    ],
  };
}
