import type { TargetedKeyboardEvent, VNode } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import type { FailureMatrix, FailureResult } from '#playground';
import { SelectField } from './fields.tsx';
import { ChangeBadge, ResultCell, Selection } from './ResultCell.tsx';

/** A matrix with more columns than this becomes a list on a phone. */
const MAX_PHONE_COLUMNS = 4;

const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

const columnOf = (link: Element): number | undefined => link.closest('td')?.cellIndex;

/** Moves the focus between the visible results with the arrow keys. */
function moveFocus(event: TargetedKeyboardEvent<HTMLAnchorElement>): void {
  const step = ARROW_STEPS[event.key];
  if (step === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  const focused = event.currentTarget;
  const links = [...(focused.closest('table')?.querySelectorAll('a') ?? [])].filter(
    ({ offsetParent }) => offsetParent,
  );
  const column = links.filter((link) => columnOf(link) === columnOf(focused));
  const isVertical = event.key === 'ArrowUp' || event.key === 'ArrowDown';
  const line = isVertical && column.length > 1 ? column : links;
  line[line.indexOf(focused) + step]?.focus();
}

const rowContaining = ({ rows }: FailureMatrix, result: FailureResult | undefined): number =>
  rows.findIndex(({ cells }) => result && cells.some((cell) => cell?.key === result.key));

/** An index that the reader can change, and that follows the selected result when it is not -1. */
function useIndex(ofSelection: number): readonly [number, (index: number) => void] {
  const [index, setIndex] = useState(0);
  useEffect(() => {
    if (ofSelection >= 0) setIndex(ofSelection);
  }, [ofSelection]);
  return [index, setIndex];
}

/** A table of double failures. Only its current row is in the tab order, or visible in a list. */
function Matrix({
  matrix,
  isHidden,
}: {
  readonly matrix: FailureMatrix;
  readonly isHidden: boolean;
}): VNode {
  const { title, rowsHeading, columns, rows } = matrix;
  const [currentRow, setCurrentRow] = useIndex(
    rowContaining(matrix, useContext(Selection).selected),
  );
  return (
    <div class="failure-matrix" data-large={columns.length > MAX_PHONE_COLUMNS} hidden={isHidden}>
      <SelectField
        label={rowsHeading}
        value={String(currentRow)}
        options={rows.map(({ heading }, index) => [String(index), heading])}
        onChange={(index) => setCurrentRow(Number(index))}
      />
      <table aria-label={`Two failures: ${title}`}>
        <thead>
          <tr>
            <th scope="col">{rowsHeading}</th>
            {columns.map((column, index) => (
              <th key={index} scope="col">
                {column} fails
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ heading, cells }, row) => (
            <tr key={row} data-current={row === currentRow} onFocusIn={() => setCurrentRow(row)}>
              <th scope="row">{heading}</th>
              {cells.map((result, index) =>
                result ? (
                  <ResultCell
                    key={index}
                    result={result}
                    column={columns[index]}
                    tabIndex={row === currentRow ? 0 : -1}
                    onKeyDown={moveFocus}
                  />
                ) : (
                  <td key={index}>
                    <span class="visually-hidden">No result</span>
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="hint muted-label keyboard-hint">Use the arrow keys to move between results.</p>
    </div>
  );
}

/** Marks a tab whose results have changed, because its table may be hidden. */
function MatrixChanges({ matrix: { rows } }: { readonly matrix: FailureMatrix }): VNode {
  const { changes } = useContext(Selection);
  const cells = rows.flatMap((row) => row.cells);
  const directions = new Set(
    cells.flatMap((cell) => changes?.get(cell?.key ?? '')?.direction ?? []),
  );
  return (
    <>
      {[...directions].map((direction) => (
        <span key={direction}>
          <ChangeBadge direction={direction} />
          <span class="visually-hidden">, some results are now {direction}</span>
        </span>
      ))}
    </>
  );
}

/** Shows one matrix at a time. The results of the other stay in the document. */
export function DoubleFailures({
  matrices,
}: {
  readonly matrices: readonly FailureMatrix[];
}): VNode {
  const { selected } = useContext(Selection);
  const [shown, show] = useIndex(
    matrices.findIndex((matrix) => rowContaining(matrix, selected) >= 0),
  );
  return (
    <div>
      <div class="matrix-tabs">
        <h3>Two failures</h3>
        {matrices.map((matrix, index) => (
          <button
            key={matrix.title}
            type="button"
            aria-pressed={index === shown}
            onClick={() => show(index)}
          >
            {matrix.title}
            <MatrixChanges matrix={matrix} />
          </button>
        ))}
      </div>
      {matrices.map((matrix, index) => (
        <Matrix key={matrix.title} matrix={matrix} isHidden={index !== shown} />
      ))}
    </div>
  );
}
