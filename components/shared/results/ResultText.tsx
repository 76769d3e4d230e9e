import type { VNode } from 'preact';
import { RESULT_TONES, CATEGORY_LABELS, type ResultCategory } from '#widgets/failure-report.ts';
import { StateIcon } from '../controls/StateIcon.tsx';

export const DATA_LOSS_NOTE = 'No data is lost unless the result says so.';

export function ResultIcon({ category }: { readonly category: ResultCategory }): VNode {
  return category === 'may-stay-down' ? (
    <span class="uncertain-icon" aria-hidden="true">
      ?
    </span>
  ) : (
    <StateIcon tone={category === 'no-outage' ? 'done' : RESULT_TONES[category]} />
  );
}

interface ResultTextProps {
  readonly category: ResultCategory;
  readonly summary: string;
  /** The data loss in a few words. Empty if there is none. */
  readonly loss: string;
  readonly isDocumented: boolean;
  readonly hasCaveat?: boolean;
}

/** The content of a result cell in the playground and the design comparison. Put it in a `.result-link`. */
export function ResultText({
  category,
  summary,
  loss,
  isDocumented,
  hasCaveat,
}: ResultTextProps): VNode {
  return (
    <>
      <b class="result-summary">
        <ResultIcon category={category} />
        {summary}
      </b>
      <span class="visually-hidden">. {CATEGORY_LABELS[category]}. </span>
      {loss && <small class="result-loss">{loss}</small>}
      {isDocumented && <small>From documen&shy;tation</small>}
      {hasCaveat && <small>Has a caveat</small>}
    </>
  );
}
