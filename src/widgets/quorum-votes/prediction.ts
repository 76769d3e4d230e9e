import { MAIN_SITES } from './cluster.ts';
import type { QuorumState } from './quorum-state.ts';
import { partitionContainingSite } from './status-text.ts';

const SITE_ANSWERS = {
  neither: 'Neither site',
  first: 'First site',
  second: 'Second site',
  both: 'Both sites',
} as const;

/** The possible answers to the question of which site loses quorum when the link fails. */
export const PREDICTION_LABELS = {
  ...SITE_ANSWERS,
  unpredictable: 'The result cannot be predicted',
} as const;

export type QuorumPrediction = keyof typeof PREDICTION_LABELS;

/** Returns the answers to offer for a healthy cluster. With a witness, the result is never a tie. */
export const predictionAnswersFor = ({
  cluster,
}: QuorumState): Readonly<Partial<Record<QuorumPrediction, string>>> =>
  cluster.witness === null ? PREDICTION_LABELS : SITE_ANSWERS;

/** Returns which sites lose quorum, worded as an answer to the reader's prediction question. */
export function describeSitesLosingQuorum(quorumState: QuorumState): string {
  const verdicts = MAIN_SITES.map((site) => partitionContainingSite(quorumState, site)?.verdict);
  if (verdicts.some((verdict) => verdict === 'tie' || verdict === 'undocumented'))
    return PREDICTION_LABELS.unpredictable;
  const [first, second] = verdicts.map((verdict) => verdict === 'no-quorum');
  if (first) return second ? PREDICTION_LABELS.both : PREDICTION_LABELS.first;
  return second ? PREDICTION_LABELS.second : PREDICTION_LABELS.neither;
}
