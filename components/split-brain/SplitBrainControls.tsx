import type { VNode } from 'preact';
import { SPLIT_BRAIN_PRODUCTS, SETTING_LABELS } from '#widgets/split-brain/index.ts';
import type { SplitBrainFault, SplitBrainRun } from '#widgets/split-brain/index.ts';

interface SplitBrainControlsProps {
  readonly run: SplitBrainRun;
  readonly isOver: boolean;
  readonly begin: (change: Partial<SplitBrainRun>) => void;
}

/** Buttons to cause a fault, repair it, or change a setting and replay the run. */
export function SplitBrainControls({ run, isOver, begin }: SplitBrainControlsProps): VNode {
  const { faults, repair, canRepair, choices } = SPLIT_BRAIN_PRODUCTS[run.product];
  const isIdle = !run.fault || run.isRepaired || !isOver || !canRepair(run);
  return (
    <div class="votes-controls">
      {Object.entries(faults).map(([fault, words]) => (
        <button
          key={fault}
          type="button"
          class="breaks"
          onClick={() => begin({ fault: fault as SplitBrainFault })}
        >
          {words}
        </button>
      ))}
      <button type="button" disabled={isIdle} onClick={() => begin({ isRepaired: true })}>
        {repair}
      </button>
      {choices.map(([legend, ...words], index) => (
        <fieldset key={legend} class="labelled-choice">
          <legend>{legend}</legend>
          <div class="choice">
            {words.map((word, at) => (
              <button
                key={word}
                type="button"
                aria-pressed={run.choices[index] === at}
                onClick={() => begin({ choices: run.choices.with(index, at) })}
              >
                {SETTING_LABELS[word] ?? word}
              </button>
            ))}
          </div>
        </fieldset>
      ))}
    </div>
  );
}
