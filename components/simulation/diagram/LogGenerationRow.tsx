import type { VNode } from 'preact';
import type { LogFileView, LogGenerationView } from '#presentation';
import { memo } from './memo.ts';

type LogFileState = LogFileView['state'];

/** The placeholder labels for a log that a database copy does not have. */
const ABSENT_LOG_LABELS: Partial<Readonly<Record<LogFileState, string>>> = {
  copying: 'being copied',
  missing: 'in copy queue',
  unclosed: 'not yet copied',
  'never-copied': 'never copied',
};

/** The tooltip term for a log in each state. Any other state uses the term "log at risk". */
const TERMS: Partial<Readonly<Record<LogFileState, string>>> = {
  safe: 'transaction log',
  inspected: 'replay queue',
  open: 'current log',
  damaged: 'damaged log',
  lost: 'lost log',
  discarded: 'lost log',
  'never-copied': 'lost log',
};

const MAX_REPEATED_SYMBOLS = 4;

/** Repeats a symbol, or appends the count if there are too many to fit. */
function repeatSymbol(symbol: string, count: number): string {
  return count > MAX_REPEATED_SYMBOLS ? `${symbol}${count}` : symbol.repeat(count);
}

/** Draws one symbol for each change in a log. Only changes that are already lost get a cross. */
function LogContents({ state, kept, messages, edits }: LogFileView): VNode {
  if (state === 'damaged') return <em>✕ damaged</em>;
  const redeliverable = repeatSymbol('○', kept);
  if (state === 'lost' || state === 'discarded')
    return (
      <i>
        {redeliverable}
        <em>{repeatSymbol('✕', messages + edits)}</em>
      </i>
    );
  const isCopied = state === 'safe' || state === 'inspected';
  const mail = isCopied
    ? repeatSymbol('●', kept + messages)
    : redeliverable + repeatSymbol('●', messages);
  return <i>{mail + repeatSymbol('■', edits)}</i>;
}

function LogFile({ file }: { readonly file: LogFileView | null }): VNode {
  if (!file) return <span />;
  const { state, log } = file;
  const placeholder = ABSENT_LOG_LABELS[state];
  return (
    <span class="log-file" data-copy={state} data-term={TERMS[state] ?? 'log at risk'}>
      {placeholder ?? log}
      {!placeholder && <LogContents {...file} />}
    </span>
  );
}

/** Draws one log generation as it exists in each of the two database copies. */
export const LogGenerationRow = memo(
  ({ generation: { files, transfer, isAtRisk } }: { generation: LogGenerationView }): VNode => (
    <div class="log-row" data-at-risk={isAtRisk} data-transfer={transfer ?? undefined}>
      {files.map((file, column) => (
        <LogFile key={column} file={file} />
      ))}
      {transfer === 'diverged' && (
        <span class="diverged" data-term="diverged logs">
          ≠
        </span>
      )}
    </div>
  ),
);
