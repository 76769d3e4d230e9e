import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import {
  describeSitesLosingQuorum,
  describeVoters,
  explainQuorumPerSite,
  explainVoteTotals,
  linkToFullSimulation,
  PREDICTION_LABELS,
  predictionAnswersFor,
  QUORUM_PRODUCTS,
  quorumHeadline,
} from '#widgets/quorum-votes/index.ts';
import type { QuorumPrediction, QuorumState } from '#widgets/quorum-votes/index.ts';
import { ExplanationList } from './ExplanationList.tsx';
import { PredictionFeedback, PredictionQuestion } from './PredictionQuestion.tsx';

const QUESTION = 'If the link between the two sites fails, which site loses quorum?';

interface QuorumExplanationProps {
  readonly quorumState: QuorumState;
  readonly isSimple: boolean;
  /** True if a healthy cluster shows the prediction question. */
  readonly allowsPrediction: boolean;
  readonly guess: QuorumPrediction | undefined;
  readonly onGuess: (guess: QuorumPrediction) => void;
  readonly isFollowingText: boolean | undefined;
  readonly scenarioUrls: Readonly<Record<string, string>>;
}

/**
 * Explains the total votes, the majority and the result for each site. The site results stay hidden
 * until the reader makes a prediction or performs an action. The simple diagram shows those results
 * itself, so its explanation names only the product and the members that have a vote.
 */
export function QuorumExplanation(props: QuorumExplanationProps): VNode {
  const { quorumState, isSimple, allowsPrediction, guess, onGuess, isFollowingText, scenarioUrls } =
    props;
  const { actions, design } = quorumState;
  const result = useRef<HTMLParagraphElement>(null);
  const showsQuestion =
    allowsPrediction && actions.length === 0 && design.servers.includes('second');
  const link = isSimple ? null : linkToFullSimulation(quorumState);
  const fullTitle = showsQuestion ? 'Vote count' : 'Explanation';
  const answer = (prediction: QuorumPrediction): void => {
    onGuess(prediction);
    // The clicked answer button is removed, so the focus moves to the result.
    result.current?.focus({ preventScroll: true });
  };
  return (
    <div class="votes-explanation">
      {showsQuestion && (
        <PredictionQuestion
          question={QUESTION}
          answers={predictionAnswersFor(quorumState)}
          onAnswer={answer}
        />
      )}
      <div role="status" aria-live={isFollowingText ? 'off' : 'polite'}>
        <p class="heading" tabIndex={-1} ref={result}>
          {guess && 'Correct answer: '}
          {guess && (
            <PredictionFeedback
              result={describeSitesLosingQuorum(quorumState)}
              guessed={PREDICTION_LABELS[guess]}
            />
          )}
          {!guess && !isSimple && fullTitle}
          {!guess && isSimple && !showsQuestion && QUORUM_PRODUCTS[design.product].name}
        </p>
        {isSimple && !showsQuestion && (
          <p>
            <span class="visually-hidden">{quorumHeadline(quorumState)}. </span>
            {describeVoters(quorumState)}
          </p>
        )}
        {!isSimple && (
          <ExplanationList
            reasons={[
              ...explainVoteTotals(quorumState),
              ...(showsQuestion ? [] : explainQuorumPerSite(quorumState)),
            ]}
          />
        )}
      </div>
      {link && (
        <a href={scenarioUrls[link.scenario] + link.run}>
          Open this scenario in the full simulation
        </a>
      )}
    </div>
  );
}
