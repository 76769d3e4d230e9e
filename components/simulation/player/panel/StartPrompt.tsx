import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Plan } from '#model';
import { narrateRun, startChoicesOf, type RunChoice } from '#presentation';
import type { PlayerCommands } from '../commands.ts';

interface StartPromptProps {
  /** The article's question, which replaces the default one. */
  readonly question?: string | undefined;
  readonly startRuns?: readonly RunChoice[] | undefined;
  readonly hidesButtons: boolean | undefined;
  readonly plan: Plan;
  readonly commands: PlayerCommands;
}

/** Fills the panel before the first action, with a question and failures to try. */
export function StartPrompt({
  question,
  startRuns,
  hidesButtons,
  plan,
  commands,
}: StartPromptProps): VNode {
  const choices = useMemo(
    () =>
      startChoicesOf(
        plan,
        narrateRun({ plan, actions: [] }).worldAt(plan.scenario.start),
        startRuns,
      ),
    [plan, startRuns],
  );
  const defaultPrompt = choices.some(({ isRoutine }) => isRoutine)
    ? 'Try an action'
    : 'Try a failure';
  if (hidesButtons) return <p class="headline">{question ?? defaultPrompt}</p>;
  return (
    <>
      <p class="headline">
        {question && <span class="custom-question">{question}</span>}
        <span class="default-prompt">{defaultPrompt}</span>
      </p>
      <div class="start-choices" role="group" aria-label={defaultPrompt}>
        {choices.map((choice) => (
          <button
            key={choice.label}
            type="button"
            class="button"
            // The page queues a click on this button that comes before hydration.
            data-start
            onClick={() => commands.start(choice)}
          >
            {choice.label}
          </button>
        ))}
      </div>
    </>
  );
}
