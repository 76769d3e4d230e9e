import type { ComponentChildren, VNode } from 'preact';

interface PanelMessageProps {
  /** A small line above the sentence, such as the result of a prediction. */
  readonly lead?: ComponentChildren;
  readonly sentence: ComponentChildren;
  /** The buttons, which stand beside the text if there is room, and otherwise below it. */
  readonly actions?: ComponentChildren;
  /** The small print below the sentence. */
  readonly children?: ComponentChildren;
}

/** One large sentence, with its details and its button. */
export function PanelMessage({ lead, sentence, actions, children }: PanelMessageProps): VNode {
  return (
    <div class="panel-message">
      <div class="panel-text">
        {lead}
        <p class="headline">{sentence}</p>
        {children}
      </div>
      <div class="panel-actions">{actions}</div>
    </div>
  );
}
