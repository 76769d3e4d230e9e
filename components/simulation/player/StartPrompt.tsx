import type { VNode } from 'preact';
import type { Try } from '#model';
import type { Frame } from '#presentation';
import { StatusLegend } from '../diagram/StatusLegend.tsx';
import type { PlayerCommands } from './commands.ts';

interface StartPromptProps {
  /** The article's question, which replaces the default one. */
  readonly question: string | undefined;
  /** The scenario's first scripted run. */
  readonly firstScriptedRun: Try | undefined;
  /** True if the scenario has a passive copy on the same server. */
  readonly hasLocalCopy: boolean;
  readonly frame: Frame;
  readonly ready: boolean;
  readonly playScriptedRun: PlayerCommands['playScriptedRun'];
}

/** Fills the narration area before the first action, with a question, a way to start and a legend. */
export function StartPrompt(props: StartPromptProps): VNode {
  const { question, firstScriptedRun, hasLocalCopy, frame, ready, playScriptedRun } = props;
  if (hasLocalCopy)
    return (
      <>
        <p class="headline">{question ?? 'How much data would you lose if a disk failed now?'}</p>
        <p class="explanation">
          Logs in amber have not been copied yet. Select Play to watch log shipping. To simulate a
          failure, use the buttons below.
        </p>
        <StatusLegend frame={frame} />
      </>
    );
  return (
    <div class="shows-prompt">
      <p class="headline">{question ?? 'How will a failure affect users?'}</p>
      {firstScriptedRun && (
        <button
          type="button"
          class="begin"
          disabled={!ready}
          onClick={() => playScriptedRun(firstScriptedRun.id)}
        >
          {firstScriptedRun.label}
        </button>
      )}
      <p class="explanation">Select any component in the diagram to see its actions.</p>
      <StatusLegend frame={frame} />
    </div>
  );
}
