import { describeCount, describeList } from '#helpers';
import { defineLogOnlyMessage } from '../../handlers.ts';
import {
  byAdministrator,
  redundancyChange,
  result,
  turningPoint,
  type Headline,
} from '../../core/wording/headlines.ts';
import { quorumResourceName } from '../../core/wording/names.ts';
import { describeAssumedDuration, describeDuration } from '../../core/wording/time.ts';
import { eventIdsForAllVersions } from '../../core/wording/windows-events.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type {
  EventOf,
  EventPayloads,
  Sentence,
  EventMessagesByKind,
  EventMessage,
} from '../../subsystem.ts';
import { hasPersistentReservations } from '../disks/reservations.ts';
import { describeReservationRenewalPeriod } from '../disks/event-messages.ts';
import type { WitnessState } from '../state.ts';
import { usesDynamicQuorum } from './dynamic-quorum.ts';
import { usesFixQuorumSwitch } from './forced-quorum-state.ts';
import { describeWitnessLockEffect } from './file-share-witness.ts';
import { remoteWitnessTypeOf } from '../../core/witnesses/index.ts';
import { you } from '../../core/wording/reader-actions.ts';
import { ALTERNATE_WITNESS } from './alternate-witness.ts';

interface QuorumEvents {
  /** A set of connected nodes counts its quorum votes (majority quorum models only). */
  'votes-counted': {
    node: string;
    votes: number;
    /** The total number of votes. */
    of: number;
    needed: number;
    /** Says whether the witness's vote is needed, and whether the witness is known to be lost. */
    witness: 'not-needed' | 'needed' | 'lost' | 'alternate' | 'none';
  };
  /** Dynamic quorum has recalculated the votes. `nodes` and `voters` hold space-separated IDs. */
  'votes-counted-again': { nodes: string; voters: string };
  /** A node transfers its vote before it leaves cleanly. */
  'vote-moved': { from: string; to: string };
  /** The witness is lost, failed or restored. */
  'witness-state-changed': {
    node: string;
    witness: string;
    /** True for a file share or cloud witness; false for a disk witness. */
    isShare: boolean;
    state: WitnessState;
    /** The number of votes currently available. */
    votes: number;
    /** The total number of votes. */
    of: number;
    needed: number;
  };
  /** An administrator retries a file share witness that was left failed. */
  'witness-brought-online': { witness: string };
  'quorum-challenged': {
    node: string;
    disk: string;
    waitMs: number;
    /**
     * How the node challenges: a bus reset (Windows Server 2003), a key registration (2008) or a
     * lock on the file share witness.
     */
    by: 'reset' | 'registration' | 'lock';
  };
  'quorum-defence-started': { node: string; disk: string; waitMs: number };
  'quorum-reserved': { node: string; disk: string };
  'quorum-reserve-refused': {
    node: string;
    disk: string;
    /** `outdated` means that the cluster kept running without the node. */
    reason: 'held' | 'unreachable' | 'too-late' | 'failed' | 'outdated';
    holder: string | null;
  };
  'quorum-taken': { node: string; disk: string; tookMs: number };
  'quorum-defended': { node: string; disk: string; tookMs: number };
  'quorum-forced': {
    node: string;
    /** The space-separated IDs of the other nodes named in the force-quorum action, or null. */
    others: string | null;
  };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends QuorumEvents {}
}

/** Describes a change of witness state and its effect on the votes. */
function describeWitnessChange(
  { state, votes, of, needed }: EventPayloads['witness-state-changed'],
  witness: string,
  plan: Plan,
): EventMessage {
  const { parameters } = plan.scenario;
  // With dynamic quorum, the next message (the vote recalculation) reports the votes.
  const isReportedByRecalculation = usesDynamicQuorum(plan);
  const voteCount = `${votes} of ${of} votes`;
  if (state === 'there')
    return {
      text: `The cluster regains access to ${witness}`,
      headline: redundancyChange('online', 'the cluster reaches the witness again'),
      why: isReportedByRecalculation
        ? 'The witness can now break a tie if needed.'
        : `The witness can vote again, so the cluster now has ${voteCount}.`,
    };
  if (state === 'failed') {
    const unavailableFor = describeDuration(parameters.witnessRestartAllowance);
    const retryDelay = describeDuration(parameters.witnessRetryPeriod);
    return {
      text: `The cluster marks ${witness} as failed`,
      headline: turningPoint('failed', 'the cluster marks the witness as failed'),
      why: `The witness has been unavailable for ${unavailableFor}. The cluster waits ${retryDelay} before it tries to reconnect. Until then, the witness cannot vote.`,
    };
  }
  const risk = votes > needed ? '' : ' and cannot survive the loss of another vote';
  // The count includes any node that has failed but has not yet been declared down.
  const quorumNote = isReportedByRecalculation
    ? ''
    : ` Without the witness, the cluster has at most ${voteCount}${risk}.`;
  return {
    text: `The cluster loses access to ${witness}`,
    why: `The witness cannot vote until the connection is restored.${quorumNote}`,
  };
}

function voterName(plan: Plan, id: string): string {
  if (id === ALTERNATE_WITNESS) return `the ${id}`;
  return plan.nodes.includes(id) ? id : quorumResourceName(plan, id);
}

function describeVoteAssignment(
  nodes: readonly string[],
  voters: readonly string[],
  plan: Plan,
): string {
  const nonVoter = nodes.find((id) => !voters.includes(id));
  if (nonVoter !== undefined) {
    const choiceNote =
      nonVoter === plan.scenario.withoutVote
        ? ''
        : ' A real cluster might remove a different node’s vote.';
    return `Dynamic quorum has removed the vote from ${nonVoter} to prevent a tie.${choiceNote}`;
  }
  const zeroWeightNote = plan.scenario.nodes.some(({ weight }) => weight === 0)
    ? ', except for those with NodeWeight 0'
    : '';
  return voters.length > nodes.length
    ? 'The number of voting nodes is even, so the witness gets a vote to prevent a tie.'
    : `Each running cluster member gets one vote${zeroWeightNote}.`;
}

/** The maximum number of voters named in an event headline, to keep the headline short. */
const MAX_NAMED_VOTERS = 4;

function describeVoters(
  { nodes, voters }: EventPayloads['votes-counted-again'],
  plan: Plan,
): Sentence {
  const ids = voters.split(' ');
  const witnessNames = ids
    .filter((id) => !plan.nodes.includes(id))
    .map((id) => voterName(plan, id));
  const summary =
    ids.length > MAX_NAMED_VOTERS
      ? [`${ids.length - witnessNames.length} nodes`, ...witnessNames]
      : null;
  const list = describeList(summary ?? ids.map((id) => voterName(plan, id)));
  return {
    text:
      ids.length > 1
        ? `Dynamic quorum assigns votes to ${list}`
        : `${list} is now the only node with a quorum vote`,
    why: describeVoteAssignment(nodes.split(' '), ids, plan),
  };
}

function describeMovedVote({ from, to }: EventPayloads['vote-moved'], plan: Plan): Sentence {
  return {
    text: `The vote of ${from} moves to ${voterName(plan, to)}`,
    why: `${from} is being stopped cleanly, so dynamic quorum can adjust the votes before the node leaves the cluster.`,
  };
}

function isShare({ scenario }: Plan, resourceId: string): boolean {
  return resourceId === scenario.witness?.id;
}

function describeVoteCount({ node, votes, of }: EventPayloads['votes-counted']): string {
  if (votes === 0) return `No node in ${node}’s partition has a vote`;
  return of === 1
    ? `${node}’s partition has the cluster’s only quorum vote`
    : votes === 1
      ? `${node} has only 1 of the ${of} votes`
      : `${node}’s partition has ${votes} of the ${of} votes`;
}

const tieBreakerName = (plan: Plan, id: string): string =>
  isShare(plan, id) ? 'the witness’s vote' : 'the quorum disk';

/** Returns a headline if the count settles the matter, without a contest for the witness. */
function voteCountHeadline({
  node,
  votes,
  of,
  needed,
  witness,
}: EventPayloads['votes-counted']): Headline | undefined {
  if (witness === 'needed') return undefined;
  if (votes === 0) return result('failed', `${node} has no vote, so it has no quorum`);
  if (of === 1) return turningPoint('online', 'the cluster still has its only vote');
  const count = `${votes} of ${of} votes`;
  return votes < needed
    ? result('failed', `${node}${votes > 1 ? '’s side' : ''} has only ${count}: no majority`)
    : turningPoint('online', `the cluster has a majority: ${count}`);
}

function votesReason({ node, votes, needed, witness }: EventPayloads['votes-counted']): string {
  const requirement = `Quorum requires ${describeCount(needed, 'vote')}`;
  if (witness === 'needed')
    return `${requirement}, so ${node} can get quorum only with the witness’s vote.`;
  if (witness === 'alternate' && votes >= needed)
    return `${node} has quorum. One of its votes is the alternate witness’s.`;
  if (witness === 'lost')
    return `${requirement}. ${node} needs the witness’s vote, but the witness was unavailable at the last check.`;
  return votes < needed
    ? `${requirement}. Without quorum, ${node} cannot run any resource groups.`
    : `${node} has quorum${witness === 'not-needed' ? ' even without the witness’s vote, so it' : ' and'} can run resource groups.`;
}

function challengeReason(
  { node, by, waitMs }: EventPayloads['quorum-challenged'],
  plan: Plan,
): string {
  const wait = describeDuration(waitMs);
  switch (by) {
    case 'reset':
      return `${node} resets the SCSI bus to clear the disk’s reservation, and then waits ${wait}. If the node that owns the disk is still running, that node tries to reserve the disk again within ${describeReservationRenewalPeriod(plan)}.`;
    case 'registration':
      return `${node} tries to claim the disk by registering a reservation key. If the node that owns the disk is still running, that node removes the key and keeps the disk. The simulation assumes that the owner looks for new keys every ${describeReservationRenewalPeriod(plan)}, and that ${node} waits ${wait}.`;
    case 'lock':
      return `The node that locks the witness gains the witness’s vote. ${node} waits ${wait} so that the current owner can lock it first.`;
  }
}

/** Returns Windows event ID 1034 (quorum disk not found), or the ID for a failed witness lock. */
function refusalEventIds(
  { values, rule }: EventOf<'quorum-reserve-refused'>,
  is2008OrLater: boolean,
  plan?: Plan,
): readonly number[] {
  const { refusal } = remoteWitnessTypeOf(plan?.scenario).eventIds;
  if (rule === 'lock-witness') return is2008OrLater ? (refusal[values.reason] ?? []) : [];
  return values.reason === 'unreachable' ? [1034] : [];
}

function refusalReason(
  { values: { node, disk, reason }, why }: EventOf<'quorum-reserve-refused'>,
  plan: Plan,
): string {
  if (reason === 'too-late')
    return `The disk did not come online within ${describeDuration(plan.scenario.parameters.arbitrationTimeMax)}, which is the time limit set by QuorumArbitrationTimeMax.`;
  if (reason === 'failed')
    return `After marking the witness as failed, the cluster waits ${describeDuration(plan.scenario.parameters.witnessRetryPeriod)} before it tries to reconnect, even if the ${remoteWitnessTypeOf(plan.scenario).storeName} becomes available sooner.`;
  if (reason === 'outdated') {
    const outdated = `The cluster kept running without ${node}, so the cluster configuration on ${node} is out of date.`;
    return isWindows2008OrLater(plan.scenario.profile)
      ? `${outdated} The node detects this from the higher configuration sequence number on the witness. The cluster log records error 5925.`
      : outdated;
  }
  if (reason === 'unreachable')
    return `Without ${isShare(plan, disk) ? 'the witness’s vote' : 'this disk'}, ${node} does not have quorum, so its cluster service must stop.`;
  return why;
}

const REFUSAL_VERBS = {
  held: 'loses arbitration for',
  unreachable: 'cannot reach',
  'too-late': 'runs out of time to claim',
  failed: 'cannot use',
  outdated: 'is not allowed to use',
} as const;

function refusalHeadline(
  { node, disk, reason }: EventPayloads['quorum-reserve-refused'],
  plan: Plan,
): Headline {
  if (reason === 'held') return result('failed', `${node} loses the tie-break and drops out`);
  return result(
    'failed',
    `${node} ${REFUSAL_VERBS[reason]} the ${isShare(plan, disk) ? 'witness' : 'quorum disk'}`,
  );
}

function reserveReason({ node, disk }: EventPayloads['quorum-reserved'], plan: Plan): string {
  if (isShare(plan, disk)) return describeWitnessLockEffect(plan);
  return hasPersistentReservations(plan)
    ? `${node}’s reservation key is still registered, so the node can reserve the disk.`
    : 'No other node claimed the disk during arbitration.';
}

function takenReason({ node, disk, tookMs }: EventPayloads['quorum-taken'], plan: Plan): string {
  const took = describeDuration(tookMs);
  if (isShare(plan, disk))
    return `With the witness’s vote, ${node} now has quorum. Arbitration took ${took}.`;
  return `${node} now has quorum and can take over resource groups. Arbitration took ${took}.`;
}

/** Explains a forced quorum: which nodes can join, and any startup switch (KB 258078). */
function forcedReason({ node, others }: EventPayloads['quorum-forced'], plan: Plan): string {
  const joining = others?.split(' ') ?? [];
  const intro = `Forced quorum lets ${node} start the cluster even without ${plan.quorum?.model === 'disk' ? 'the quorum disk' : 'a majority of the votes'}`;
  if (isWindows2008OrLater(plan.scenario.profile)) {
    const joinNote = joining.length > 0 ? `. ${describeList(joining)} can then join` : '';
    return plan.scenario.replicas.length > 0
      ? `${intro}${joinNote}. The availability group stays offline until you also force a failover.`
      : `${intro}${joinNote}.`;
  }
  if (usesFixQuorumSwitch(plan))
    return `${intro}. The cluster service starts with the /fixquorum switch, which prevents other nodes from joining. Only the cluster IP address and cluster name come online. The simulation does not show these two resources.`;
  return joining.length > 0
    ? `${intro}. Only the nodes listed in the /forcequorum switch (${describeList(joining)}) can join ${node}.`
    : `${intro}. No other node can join, because ${node} is the only node specified with the /forcequorum switch.`;
}

export const quorumEventMessages = {
  'votes-counted': ({ values }) => ({
    text: describeVoteCount(values),
    headline: voteCountHeadline(values),
    why: votesReason(values),
  }),
  'votes-counted-again': defineLogOnlyMessage(({ values }, plan) => describeVoters(values, plan)),
  'vote-moved': defineLogOnlyMessage(({ values }, plan) => describeMovedVote(values, plan)),
  'witness-state-changed': {
    logLevel: ({ values }) => (values.state === 'there' ? 'step' : 'decision'),
    windowsEventIds: ({ values }, is2008OrLater, plan) =>
      is2008OrLater && values.isShare
        ? (remoteWitnessTypeOf(plan?.scenario).eventIds.state[values.state] ?? [])
        : [],
    describe: ({ values }, plan) =>
      describeWitnessChange(values, quorumResourceName(plan, values.witness), plan),
  },
  'witness-brought-online': ({ values }, plan) => ({
    ...you('bring', `${quorumResourceName(plan, values.witness)} online`),
    headline: byAdministrator('brings the witness online'),
    why: 'The cluster tries to bring the witness online now, instead of waiting for the next automatic attempt.',
  }),
  'quorum-challenged': {
    windowsEventIds: ({ values }) => (values.by === 'reset' ? [1209] : []),
    describe: ({ values }, plan) => ({
      text: `${values.node} starts arbitration for ${quorumResourceName(plan, values.disk)}`,
      why: challengeReason(values, plan),
      otherwise: `If another node owns ${quorumResourceName(plan, values.disk)} and is still running, ${values.node} loses the arbitration and stops its cluster service.`,
    }),
  },
  'quorum-defence-started': ({ values, why }, plan) => ({
    text: `${values.node} tries to keep ownership of ${quorumResourceName(plan, values.disk)}`,
    why: `${why} ${describeAssumedDuration('arbitration', values.waitMs)}`,
  }),
  'quorum-reserved': defineLogOnlyMessage(({ values }, plan) => ({
    text: `${values.node} ${isShare(plan, values.disk) ? 'locks' : 'reserves'} ${quorumResourceName(plan, values.disk)}`,
    why: reserveReason(values, plan),
  })),
  'quorum-reserve-refused': {
    windowsEventIds: refusalEventIds,
    describe: (event, plan) => ({
      text: `${event.values.node} ${REFUSAL_VERBS[event.values.reason]} ${quorumResourceName(plan, event.values.disk)}`,
      headline: refusalHeadline(event.values, plan),
      why: refusalReason(event, plan),
    }),
  },
  'quorum-taken': ({ values }, plan) => ({
    text: `${values.node} ${isShare(plan, values.disk) ? 'wins arbitration for' : 'takes ownership of'} ${quorumResourceName(plan, values.disk)}`,
    headline: turningPoint('pending', `${values.node} wins ${tieBreakerName(plan, values.disk)}`),
    why: takenReason(values, plan),
  }),
  'quorum-defended': ({ values }, plan) => ({
    text: `${values.node} keeps ownership of ${quorumResourceName(plan, values.disk)}`,
    headline: turningPoint('online', `${values.node} keeps ${tieBreakerName(plan, values.disk)}`),
    why: `${values.node} has won the arbitration, so it still has quorum. ${describeAssumedDuration('arbitration', values.tookMs)}`,
  }),
  'quorum-forced': {
    windowsEventIds: eventIdsForAllVersions(1061),
    // An administrator regains a DAG's quorum with Exchange's own procedure.
    describe: ({ values }, plan) =>
      plan.dagDatabases.length > 0
        ? {
            ...you('perform', `a datacentre switchover to ${values.node}`),
            headline: byAdministrator('performs a datacentre switchover'),
            why: 'A datacentre switchover evicts the missing members, so that the remaining ones have quorum. It can cause split-brain if any evicted members are still running, or start again.',
          }
        : {
            ...you('force', `quorum on ${values.node}`),
            headline: byAdministrator(`forces quorum on ${values.node}`),
            why: `${forcedReason(values, plan)} Forcing quorum can cause split-brain if any unreachable nodes are still running, or start again.`,
          },
  },
} satisfies EventMessagesByKind<keyof QuorumEvents>;
