import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { describeDuration } from '#model';
import {
  clusterStateOf,
  describeDowntime,
  describeDataLoss,
  playSteps,
  replayFragmentOf,
  reviewSteps,
  type ExerciseDefinition,
  type Review,
} from '#widgets/exercise/index.ts';
import { InspectionDiagram } from './InspectionDiagram.tsx';
import { ReviewTimelines, type NamedReview } from './ReviewTimelines.tsx';
import { urlFromArticle } from './url-from-article.ts';
import { Verdict } from './Verdict.tsx';

interface Measure {
  readonly name: string;
  /** The key of the targets that apply to this measure. */
  readonly target?: 'outage' | 'messagesLost';
  readonly describe: (review: Review) => string;
}

const MEASURES: readonly Measure[] = [
  { name: 'Downtime', target: 'outage', describe: describeDowntime },
  {
    name: 'Data loss',
    target: 'messagesLost',
    describe: describeDataLoss,
  },
  { name: 'Protection afterwards', describe: ({ protection }) => protection.summary },
];

function ResultTable({ reviews }: { readonly reviews: readonly NamedReview[] }): VNode {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">Result</th>
          {reviews.map(({ name }) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {MEASURES.map(({ name: measure, target, describe }) => (
          <tr key={measure}>
            <th scope="row">{measure}</th>
            {reviews.map((review) => (
              <td
                key={review.name}
                data-missed={review.missedTargets.some(
                  (missedTarget) => target && target in missedTarget,
                )}
              >
                {describe(review)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface ReviewPanelProps {
  readonly exercise: ExerciseDefinition;
  readonly review: Review;
  readonly retry: () => void;
}

/** Reveals the fault, and compares the reader's attempt with the recommended solution. */
export function ReviewPanel({ exercise, review, retry }: ReviewPanelProps): VNode {
  const { checks, start, fault, solution, mistake, explainedIn } = exercise;
  const recommended = useMemo(() => reviewSteps(exercise, exercise.solution.steps), [exercise]);
  const reviews = [
    { ...review, name: 'Your attempt' },
    { ...recommended, name: 'Recommended' },
  ];
  const replay = replayFragmentOf(exercise, review);
  return (
    <>
      <Verdict targets={exercise.targets} review={review} />
      <div class="exercise-review">
        <div class="exercise-fault">
          <p>
            <b>The fault</b> {fault} The diagram shows the state when you were called.
          </p>
          <InspectionDiagram
            state={clusterStateOf(playSteps(exercise, []).run)}
            offered={checks}
            checked={checks}
          />
        </div>
        <div class="exercise-results">
          <ReviewTimelines reviews={reviews} start={start} />
          <ResultTable reviews={reviews} />
          <p>
            The results cover {describeDuration(review.run.end - start)} from the call, including
            any later events.{' '}
            {review.downtimeBeforeCall > 0 &&
              `Downtime also includes the ${describeDuration(review.downtimeBeforeCall)} before the call. `}
            Protection is measured at the end, and is not a target.
          </p>
        </div>
        <p>
          <b>The tempting mistake</b> {mistake.explanation}
        </p>
        <p>
          <b>The recommended solution</b> {solution.explanation}
        </p>
        <div class="exercise-links">
          <button type="button" class="button main-action" onClick={retry}>
            Try again
          </button>
          {replay && (
            <a class="button" href={urlFromArticle(`/playground/${replay}`)}>
              Replay in the playground
            </a>
          )}
          {explainedIn && (
            <a class="button" href={urlFromArticle(explainedIn)}>
              Read the explanation
            </a>
          )}
        </div>
      </div>
    </>
  );
}
