import { createContext, type KeyboardEventHandler, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { FailureResult, ResultChange } from '#playground';
import { RESULT_TONES } from '#widgets/failure-report.ts';
import { ResultText } from '../../shared/results/ResultText.tsx';
import { StateLink } from './StateLink.tsx';

interface ResultSelection {
  readonly selected?: FailureResult | undefined;
  readonly select?: (result: FailureResult) => void;
  readonly changes?: ReadonlyMap<string, ResultChange>;
  /** The URL fragment that shows the design at rest, for a result that has no run. */
  readonly restLink: string;
}

export const Selection = createContext<ResultSelection>({ restLink: '' });

export function ChangeBadge({ direction }: Pick<ResultChange, 'direction'>): VNode {
  return (
    <span
      class="change-badge"
      data-tone={direction === 'better' ? 'online' : 'failed'}
      aria-hidden="true"
    >
      {direction === 'better' ? '↑' : '↓'}
    </span>
  );
}

interface ResultCellProps {
  readonly result: FailureResult;
  /** The column's heading, which is shown in the cell when a matrix becomes a list. */
  readonly column?: string | undefined;
  readonly tabIndex?: number;
  readonly onKeyDown?: KeyboardEventHandler<HTMLAnchorElement>;
}

/** A table cell with one result. Selecting it plays the failure. */
export function ResultCell({ result, column, ...keyboard }: ResultCellProps): VNode {
  const { selected, select, changes, restLink } = useContext(Selection);
  const { key, fault, parts, outcome, category, title, caveats, runs } = result;
  const direction = changes?.get(key)?.direction;
  return (
    <td
      data-fault={fault}
      data-parts={parts.join(' ')}
      data-outcome={outcome}
      data-change={direction}
      data-column={column}
    >
      <StateLink
        class="result-link"
        to={runs[0]?.href ?? restLink}
        data-tone={RESULT_TONES[category]}
        aria-current={key === selected?.key}
        {...keyboard}
        onFollow={() => select?.(result)}
      >
        <span class="visually-hidden">{title}: </span>
        <ResultText {...result} isDocumented={runs.length === 0} hasCaveat={caveats.length > 0} />
        {direction && <span class="visually-hidden">Now {direction}</span>}
        {direction && <ChangeBadge direction={direction} />}
      </StateLink>
    </td>
  );
}
