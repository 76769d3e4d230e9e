import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { NEW_ATTEMPT, reviewSteps, type ExerciseDefinition } from '#widgets/exercise/index.ts';
import { Popover } from '../../shared/controls/Popover.tsx';
import { ShareButton } from '../../shared/controls/ShareButton.tsx';
import { ToolRow } from '../../shared/controls/ToolRow.tsx';
import { ReviewPanel } from './ReviewPanel.tsx';
import { linkToAttempt, useAttempt } from './use-attempt.ts';
import { Workbench } from './Workbench.tsx';

function Hint({ text }: { readonly text: string }): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        class="tool"
        data-opens="hint"
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        Hint
      </button>
      {isOpen && (
        <Popover name="Hint" anchor="[data-opens=hint]" close={() => setOpen(false)}>
          <p role="alert">{text}</p>
        </Popover>
      )}
    </>
  );
}

interface ExercisePlayerProps {
  readonly exercise: ExerciseDefinition;
  /** The server-rendered element, which has the brief and the public attributes. */
  readonly root: HTMLElement;
}

export function ExercisePlayer({ exercise, root }: ExercisePlayerProps): VNode {
  const [{ attempt, isLinkInvalid }, update] = useAttempt(exercise, root);
  const { steps, isFinished } = attempt;
  const review = useMemo(
    () => (isFinished ? reviewSteps(exercise, steps) : null),
    [exercise, steps, isFinished],
  );
  const result = review && (review.missedTargets.length === 0 ? 'met' : 'missed');
  const shownResult = useRef(result);
  useLayoutEffect(() => {
    if (result) root.dataset['result'] = result;
    else delete root.dataset['result'];
    // The whole view has been replaced, so reading continues from its top.
    if (shownResult.current !== result) {
      root.querySelector<HTMLElement>('.exercise-headline')?.focus({ preventScroll: true });
      root.scrollIntoView();
    }
    shownResult.current = result;
  }, [root, result]);
  const reset = (): void => update(NEW_ATTEMPT);
  const undo = (): void =>
    update({ steps: isFinished ? steps : steps.slice(0, -1), isFinished: false });
  return (
    <>
      {isLinkInvalid && (
        <p class="notice" role="alert">
          The link that you opened is incomplete or invalid, so the exercise starts from the
          beginning. Check that you copied the whole link.
        </p>
      )}
      {review ? (
        <ReviewPanel exercise={exercise} review={review} retry={reset} />
      ) : (
        <Workbench exercise={exercise} steps={steps} update={update} />
      )}
      <ToolRow
        ready
        reset={reset}
        last={<ShareButton ready link={() => linkToAttempt(exercise, attempt)} />}
      >
        <button
          type="button"
          class="tool"
          aria-disabled={steps.length === 0 && !isFinished}
          onClick={undo}
        >
          Undo
        </button>
        <Hint text={exercise.hint} />
      </ToolRow>
    </>
  );
}
