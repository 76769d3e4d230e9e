import type { QuorumModel } from '../../core/scenario/types.ts';
import type { MembershipStage } from '../state.ts';
import { WITNESS_TYPES, type WitnessQuorumModel } from '../../core/witnesses/index.ts';

/** A condition that the members must meet before they can take over another node's groups. */
export interface FailoverPrecondition {
  /** The stages of the membership protocol in which this condition is checked. */
  readonly during: readonly MembershipStage[];
  readonly words: string;
  /** A short label for the condition, such as `has majority`. */
  readonly short: string;
  /** What the members do while they check the condition, such as `counting votes`. */
  readonly activity: string;
}

const MEMBERSHIP_PRECONDITIONS: readonly FailoverPrecondition[] = [
  {
    during: ['settled'],
    words: 'No heartbeats on any network',
    short: 'no heartbeats',
    activity: 'no heartbeats',
  },
  {
    during: ['regrouping'],
    words: 'Membership is agreed',
    short: 'regrouped',
    activity: 'regrouping',
  },
];

/**
 * The members must have a majority of votes. Locking the file share witness adds its vote, after
 * which they only wait for the minority to stop.
 */
const MAJORITY_PRECONDITION: FailoverPrecondition = {
  during: ['counting', 'reserved'],
  words: 'The nodes have a majority of votes',
  short: 'has majority',
  activity: 'counting votes',
};

const arbitrationPrecondition = (resourceName: string, words: string): FailoverPrecondition => ({
  during: ['challenging', 'defending'],
  words,
  short: `${resourceName} available`,
  activity: 'arbitrating',
});

const WITNESS_PRECONDITIONS = Object.fromEntries(
  WITNESS_TYPES.map(({ quorumModel, shortName }) => [
    quorumModel,
    [
      ...MEMBERSHIP_PRECONDITIONS,
      arbitrationPrecondition(shortName, 'No other node has the witness vote'),
      MAJORITY_PRECONDITION,
    ],
  ]),
) as Record<WitnessQuorumModel, FailoverPrecondition[]>;

/** The failover preconditions of each quorum model, in the order in which they are checked. */
export const FAILOVER_PRECONDITIONS: Readonly<
  Record<QuorumModel, readonly FailoverPrecondition[]>
> = {
  disk: [
    ...MEMBERSHIP_PRECONDITIONS,
    arbitrationPrecondition('disk', 'No other node holds the disk'),
    {
      during: ['reserved'],
      words: 'The quorum disk is online',
      short: 'disk online',
      activity: 'mounting disk',
    },
  ],
  'node-majority': [...MEMBERSHIP_PRECONDITIONS, MAJORITY_PRECONDITION],
  ...WITNESS_PRECONDITIONS,
};
