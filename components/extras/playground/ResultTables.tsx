import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { describeCount } from '#helpers';
import type { FailureReport, FailureResult, ResultChange } from '#playground';
import { ResultLegend } from '../../shared/results/ResultLegend.tsx';
import { DATA_LOSS_NOTE } from '../../shared/results/ResultText.tsx';
import { DoubleFailures } from './DoubleFailures.tsx';
import { ChangeBadge, ResultCell, Selection } from './ResultCell.tsx';

/** Longer node names do not fit in two columns on a narrow screen. */
const MAX_SHORT_NAME_LENGTH = 8;

/** A legend item that counts the results that have become better or worse. */
function ChangeCount({ direction }: Pick<ResultChange, 'direction'>): VNode | null {
  const changes = [...(useContext(Selection).changes?.values() ?? [])];
  const count = changes.filter((change) => change.direction === direction).length;
  return count === 0 ? null : (
    <li>
      <ChangeBadge direction={direction} />
      {describeCount(count, 'result')} {direction} than before
    </li>
  );
}

interface ResultTablesProps {
  readonly report: FailureReport;
  readonly results: readonly FailureResult[];
}

/** Lists the single failures, in two columns if the tables of double failures follow. */
export function ResultTables({ report: { singles, matrices }, results }: ResultTablesProps): VNode {
  const hasLongNames = singles.some(
    ({ parts: [name = ''] }) => name.length > MAX_SHORT_NAME_LENGTH,
  );
  // A result from the documentation has no run to watch, so it follows those that have one.
  const rows = singles.toSorted(
    (a, b) => Number(a.runs.length === 0) - Number(b.runs.length === 0),
  );
  return (
    <div class="result-tables" data-long-names={hasLongNames}>
      <div class="results-heading">
        <h3 id="one-failure">One failure</h3>
        <span class="hint muted-label needs-script">Select a result to watch it</span>
      </div>
      <ResultLegend categories={results.map(({ category }) => category)}>
        <ChangeCount direction="better" />
        <ChangeCount direction="worse" />
      </ResultLegend>
      <table
        class="single-failures"
        aria-labelledby="one-failure"
        data-layout={matrices.length > 0 ? 'columns' : 'rows'}
      >
        <tbody>
          {rows.map((result) => (
            <tr key={result.key}>
              <th scope="row">{result.heading}</th>
              <ResultCell result={result} />
            </tr>
          ))}
        </tbody>
      </table>
      {matrices.length > 0 && <DoubleFailures matrices={matrices} />}
      <p class="hint muted-label">{DATA_LOSS_NOTE}</p>
    </div>
  );
}
