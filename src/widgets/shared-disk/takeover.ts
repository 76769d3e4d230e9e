// The rules that a passive node could follow when the heartbeats stop, each tried on two failures.
import { quorumThreshold, type Scenario } from '#model';
import { runOf } from '../run-states.ts';
import type { SharedDiskState, TakeoverFailure, TakeoverResults } from './shared-disk.ts';

const FAILURES: readonly TakeoverFailure[] = ['power', 'network'];
const NO_VOTES = { total: 0, witnessHolder: null };
const POWER_OFF = ['0s power-off NODE1'];
const SCC_ACTIONS = { power: POWER_OFF, network: ['0s cut private'] };
const CCR_ACTIONS = { power: POWER_OFF, network: ['0s cut private', '0s cut NODE2.public'] };

function simulateArbitration(scenario: Scenario, failure: TakeoverFailure): SharedDiskState {
  const run = runOf(scenario, SCC_ACTIONS[failure]);
  const { owner, service } = run.frameAt(run.end);
  return { failure, writers: service === 'online' ? [owner] : [], quorumHolder: owner };
}

function simulateVote(scenario: Scenario, failure: TakeoverFailure): SharedDiskState {
  const run = runOf(scenario, CCR_ACTIONS[failure]);
  const { owner, service, witness } = run.frameAt(run.end);
  const { total } = quorumThreshold(run.worldAt(run.end).voters.value);
  const votes = { total, witnessHolder: witness?.lockingNode ?? null };
  return { failure, writers: service === 'online' ? [owner] : [], votes };
}

/** The model always requires quorum, so the rules without it cannot be simulated. */
export function takeoverResultsOf(builtIn: (name: string) => Scenario): TakeoverResults {
  // In this cluster, only the private network carries heartbeats.
  const scc = builtIn('scc-split');
  const ccr = builtIn('ccr');
  const withoutWitness: Scenario = { ...ccr, quorum: 'node-majority', witness: null };
  const takeOver: readonly SharedDiskState[] = [
    { failure: 'power', writers: ['NODE2'] },
    { failure: 'network', writers: ['NODE1', 'NODE2'] },
  ];
  const waiting: readonly SharedDiskState[] = [
    { failure: 'power', writers: [] },
    { failure: 'network', writers: ['NODE1'] },
  ];
  return {
    wait: waiting,
    'take-over': takeOver,
    'quorum-disk': FAILURES.map((failure) => simulateArbitration(scc, failure)),
    undecided: waiting.map((state) => ({ ...state, votes: NO_VOTES, isUndecided: true })),
    'no-votes': takeOver.map((state) => ({ ...state, votes: NO_VOTES })),
    'two-votes': FAILURES.map((failure) => simulateVote(withoutWitness, failure)),
    'three-votes': FAILURES.map((failure) => simulateVote(ccr, failure)),
  };
}
