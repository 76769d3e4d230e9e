import type { VNode } from 'preact';
import { capitalised } from '#helpers';
import {
  wasRestoredManually,
  summariseResult,
  type NarratedRun,
  type ResultSummary,
} from '#presentation';
import { CATEGORY_LABELS, RESULT_TONES, type ResultCategory } from '#widgets/failure-report.ts';
import { ResultIcon } from './ResultText.tsx';

function categoryOf(run: NarratedRun, outcome: ResultSummary['outcome']): ResultCategory {
  if (outcome === 'no-outage') return outcome;
  if (outcome === 'unresolved') return 'needs-repair';
  return wasRestoredManually(run) ? 'needs-administrator' : 'recovers';
}

/** The result of a scripted run, with the symbols and colours of the design comparison. */
export function RunResult({ run }: { readonly run: NarratedRun }): VNode {
  const { outcome, downtime, note, loss } = summariseResult(run);
  const category = categoryOf(run, outcome);
  // The rows can be choices, and a green outage would make a bad choice look safe.
  const isNeutral = category === 'recovers';
  return (
    <div class="result-link" data-tone={isNeutral ? undefined : RESULT_TONES[category]}>
      <b>
        {!isNeutral && <ResultIcon category={category} />}
        {capitalised(downtime)}
      </b>{' '}
      {outcome === 'restored' && <span class="visually-hidden">of downtime. </span>}
      {category === 'needs-administrator' && <small>{CATEGORY_LABELS[category]} </small>}
      {note && <small>{capitalised(note)} </small>}
      {loss && <small class="result-loss">{capitalised(loss)}</small>}
    </div>
  );
}
