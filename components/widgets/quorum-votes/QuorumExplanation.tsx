import type { VNode } from 'preact';
import {
  describeSitesLosingQuorum,
  explainQuorumPerSite,
  explainVoteTotals,
  linkToFullSimulation,
  narrateQuorumStep,
  PREDICTION_LABELS,
  predictionAnswersFor,
  QUORUM_PRODUCTS,
  quorumHeadline,
  quorumSubheading,
  nextQuorumRepairOf,
  type QuorumAction,
  type QuorumPrediction,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';
import { ExplanationList } from '../../shared/controls/ExplanationList.tsx';
import { FigureNote } from '../../shared/controls/FigureFrame.tsx';
import {
  PredictionFeedback,
  PredictionQuestion,
} from '../../shared/controls/PredictionQuestion.tsx';
import { PanelMessage } from '../../shared/controls/PanelMessage.tsx';
import { RepairButton } from '../../shared/controls/RepairButton.tsx';

const QUESTION = 'If the link between the two sites fails, which site loses quorum?';

interface QuorumExplanationProps {
  readonly quorumState: QuorumState;
  readonly isSimple: boolean;
  /** True if a healthy cluster shows the prediction question. */
  readonly allowsPrediction: boolean;
  readonly guess: QuorumPrediction | undefined;
  readonly onGuess: (guess?: QuorumPrediction) => void;
  readonly act: (action: QuorumAction) => void;
  readonly scenarioUrls: Readonly<Record<string, string | undefined>>;
}

function Reasons({ quorumState, scenarioUrls }: QuorumExplanationProps): VNode {
  const link = linkToFullSimulation(quorumState);
  const url = link && scenarioUrls[link.scenario]?.concat(link.run);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls.
    <div class="explanation" role="group" aria-label="Explanation" tabIndex={0}>
      <ExplanationList
        reasons={[...explainQuorumPerSite(quorumState), ...explainVoteTotals(quorumState)]}
      />
      {url && <a href={url}>Open this scenario in the playground</a>}
    </div>
  );
}

function Result({ quorumState, isSimple, guess, act }: QuorumExplanationProps): VNode {
  const { headline, text } = narrateQuorumStep(quorumState);
  const repair = nextQuorumRepairOf(quorumState);
  const product = QUORUM_PRODUCTS[quorumState.design.product];
  return (
    <PanelMessage
      lead={
        guess && (
          <p>
            Loses quorum:{' '}
            <PredictionFeedback
              result={describeSitesLosingQuorum(quorumState)}
              guessed={PREDICTION_LABELS[guess]}
            />
          </p>
        )
      }
      sentence={headline}
      actions={repair && <RepairButton {...repair} onRepair={() => act(repair.action)} />}
    >
      {isSimple ? (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls.
        <div class="explanation" role="group" aria-label="Explanation" tabIndex={0}>
          {text} <span class="quorum-product">({product.name})</span>
        </div>
      ) : (
        <p>{quorumSubheading(quorumState).replace(/\.?$/, '.')}</p>
      )}
    </PanelMessage>
  );
}

/**
 * Explains the result for each site, the total votes and the majority. They stay hidden
 * until the reader makes a prediction or performs an action. The simple diagram shows those results
 * itself, so its explanation narrates only the latest event, and names the product.
 */
export function QuorumExplanation(props: QuorumExplanationProps): VNode {
  const { quorumState, isSimple, allowsPrediction, onGuess } = props;
  const { actions, design } = quorumState;
  const showsQuestion =
    allowsPrediction && actions.length === 0 && design.servers.includes('second');
  return (
    <FigureNote isAnnounced>
      <span class="visually-hidden">{quorumHeadline(quorumState)}. </span>
      {showsQuestion ? (
        <PredictionQuestion
          question={QUESTION}
          answers={predictionAnswersFor(quorumState)}
          onAnswer={onGuess}
        />
      ) : (
        <Result {...props} />
      )}
      {!isSimple && !showsQuestion && <Reasons {...props} />}
    </FigureNote>
  );
}
