import type { VNode } from 'preact';
import type { Milliseconds } from '#model';
import { logLinesOf, type TimeoutRace } from '#widgets/primary-freeze/index.ts';

/** Sets the frozen server's log beside the other nodes' logs, with one clock between them. */
export function LogLines({ race, elapsed }: { race: TimeoutRace; elapsed: Milliseconds }): VNode {
  const wakesAfter = race.freeze.seconds * 1_000;
  const lines = logLinesOf(race, elapsed);
  const due = lines.find(({ kind }) => kind === 'unwritten')?.after ?? Infinity;
  return (
    <div class="log-lines" data-term="error log">
      <div>
        <b>{race.server}’s log</b>
        <b>Time</b>
        <b>The other nodes’ logs</b>
      </div>
      {lines.map(({ after, server, text, kind }) => {
        const isFrozen = after < wakesAfter;
        const line = (
          <span data-line={kind}>
            {text}
            {kind === 'cause' && <b> the cause</b>}
            {server === 'frozen' && after > due && (
              <i> {`logged ${Math.round((after - due) / 1_000)}\u00a0s late`}</i>
            )}
          </span>
        );
        return (
          <div key={`${after} ${text}`}>
            <div data-frozen={isFrozen} class={after > due ? 'delayed-line' : undefined}>
              {server === 'frozen' ? line : isFrozen && <i>frozen</i>}
            </div>
            <time>{`${Math.round(after / 1_000)}\u00a0s`}</time>
            <div>{server === 'others' && line}</div>
          </div>
        );
      })}
    </div>
  );
}
