import type { VNode } from 'preact';
import { describeTarget, type Review, type Target } from '#widgets/exercise/index.ts';
import { StateIcon } from '../../shared/controls/StateIcon.tsx';

function headlineOf({ missedTargets: { length: missed }, diagnosis }: Review): string {
  if (missed > 0) return `You missed ${missed === 1 ? 'a target' : `${missed} targets`}`;
  return `You met every target${diagnosis?.basis === 'guessed' ? ', but began with a guess' : ''}`;
}

/** Lists what happened, and then the effect of each choice that the reader made. */
function MissExplanation({ missReasons, choices }: Review): VNode {
  const made = [...new Set(choices.map(({ choice }) => choice))];
  return (
    <div data-feedback="miss">
      <dt>What went wrong</dt>
      <dd>{missReasons.join(' ')}</dd>
      {made.map(
        ({ id, label, explanation }) =>
          explanation && (
            <dd key={id}>
              <b>{label}.</b> {explanation}
            </dd>
          ),
      )}
    </div>
  );
}

interface VerdictProps {
  readonly targets: readonly Target[];
  readonly review: Review;
}

/** Says which targets the attempt met, why it missed any, and what remains to be done. */
export function Verdict({ targets, review }: VerdictProps): VNode {
  const { missedTargets, diagnosis, protection } = review;
  const hasMissed = missedTargets.length > 0;
  return (
    <>
      <div
        class="status exercise-headline"
        data-tone={hasMissed ? 'failed' : 'online'}
        tabIndex={-1}
      >
        <b>{headlineOf(review)}</b>
        {targets.map((target, index) => {
          const isMissed = missedTargets.includes(target);
          return (
            <span key={index}>
              <StateIcon tone={isMissed ? 'failed' : 'done'} /> {isMissed ? 'Missed' : 'Met'}:{' '}
              {describeTarget(target)}
            </span>
          );
        })}
      </div>
      <dl class="exercise-feedback">
        {hasMissed && <MissExplanation {...review} />}
        {protection.remainingTask && (
          <div data-feedback="remaining-task">
            <dt>Still to do</dt>
            <dd>{protection.remainingTask}</dd>
          </div>
        )}
        {diagnosis && (
          <div data-feedback={diagnosis.basis}>
            <dt>Your diagnosis</dt>
            <dd>{diagnosis.text}</dd>
          </div>
        )}
      </dl>
    </>
  );
}
