import type { ComponentChildren, VNode } from 'preact';
import type { LogFileView, LogStage } from '#presentation';
import type { Change } from './Changes.tsx';
import { BoxShapes, MAX_CHANGES_IN_BOX } from './LogBox.tsx';

/** Lists a log's changes. In a lost log, the messages that the dumpster still has stand out. */
function changesOf({ state, isOpen, kept, messages, edits, deletions }: LogFileView): Change[] {
  const repeat = (count: number, change: Change): Change[] =>
    Array.from({ length: Math.min(count, MAX_CHANGES_IN_BOX) }, () => change);
  if (state === 'unused' || state === 'destroyed') return [];
  const purges = repeat(deletions, { kind: 'deletion' });
  if (!isOpen) return purges;
  const fate = state === 'lost' ? 'lost' : undefined;
  return [
    ...purges,
    ...repeat(edits - deletions, { kind: 'edit', fate }),
    ...repeat(kept, { kind: 'message', fate: fate && 'recovered' }),
    ...repeat(messages, { kind: 'message', fate }),
  ];
}

/** The room for a log and a pile on top of it. One `em` is 16 units. */
const SIZE = { width: '3.75em', height: '4.5em' } as const;
const ON_ORIGIN = { x: '-1.875em', y: '-4.5em' } as const;

interface LogFileProps {
  readonly file: LogFileView;
  /** The stage of replication, if this log is in transit. */
  readonly stage?: LogStage | undefined;
  /** True inside another SVG element. The box then stands on the origin. */
  readonly isNested?: boolean;
  /** Shapes behind and in front of the box, in its units. */
  readonly behind?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** Draws one of a frame's logs. The font size scales its box, but its number keeps a label's size. */
export function LogFile({ file, stage, isNested, behind, children }: LogFileProps): VNode {
  const { state, isOpen, isCopied, log } = file;
  return (
    <svg
      class="log-sheet log-box"
      data-state={state}
      {...SIZE}
      {...(isNested && ON_ORIGIN)}
      data-log-stage={stage}
    >
      <svg viewBox="-30 -72 60 72">
        {behind}
        <BoxShapes
          state={state}
          isOpen={isOpen}
          isCopied={isCopied}
          changes={changesOf(file)}
          isInspected={stage === 'inspect'}
        />
        {children}
      </svg>
      <text class={log > 9_999 ? 'log-number long-number' : 'log-number'} x="50%" y="82%">
        {log}
      </text>
    </svg>
  );
}
