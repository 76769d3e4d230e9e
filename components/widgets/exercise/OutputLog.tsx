import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { describeDuration, formatElapsedClockTime, type Instant } from '#model';
import {
  CHECKS,
  type CheckEntry,
  type ChoiceEntry,
  type Progress,
} from '#widgets/exercise/index.ts';
import { SERVICE_STATUS_LABELS } from '../../shared/controls/service-status-labels.ts';

function CheckOutput({ check, findings, note }: CheckEntry): VNode {
  const { command, label, headings } = CHECKS[check];
  return (
    <>
      <b>{command ? `> ${command}` : label}</b>{' '}
      <i>{command && findings.length > 0 ? '(simplified)' : '(simulator’s wording)'}</i>
      {findings.length === 0 ? (
        <p>No server answered.</p>
      ) : (
        <table>
          {headings && (
            <thead>
              <tr>
                {headings.map((heading) => (
                  <th key={heading}>{heading}</th>
                ))}
              </tr>
            </thead>
          )}
          <tbody>
            {findings.map(({ part, cells, status, tone }) => (
              <tr key={part}>
                {cells.map((cell) => (
                  <td key={cell}>{cell}</td>
                ))}
                <td data-tone={tone}>{status}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {note && (
        <p>
          <i>Simulator’s note:</i> {note}
        </p>
      )}
    </>
  );
}

function ChoiceOutput(entry: ChoiceEntry): VNode {
  const { at, choice, refusals, scheduled, endedAt, service, loss, workInProgress } = entry;
  const { tone, label } = SERVICE_STATUS_LABELS[service];
  const status = service === entry.serviceBefore ? `still ${label}` : label;
  return (
    <>
      <b>{choice.label}</b>{' '}
      {refusals.length > 0 && (
        <>
          <i>(simulator’s wording)</i>
          <p>{refusals.join(' ')}</p>
        </>
      )}
      {scheduled.map((event) => (
        <p key={`${event.at} ${event.text}`} data-scheduled data-tone="pending">
          Meanwhile, {event.text}.
        </p>
      ))}
      {endedAt > at && (
        <p data-tone={loss ? 'failed' : tone}>
          {describeDuration(endedAt - at)} later, the service is {status}
          {loss && `, but data was lost: ${loss.toLowerCase()}`}.
        </p>
      )}
      {workInProgress.length > 0 && <p>{workInProgress.join(' ')}</p>}
    </>
  );
}

/** Lists the result of every step, and keeps the start of the latest one in view. */
export function OutputLog({
  log,
  start,
}: Pick<Progress, 'log'> & { readonly start: Instant }): VNode {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const latest = element.current?.lastElementChild;
    if (latest instanceof HTMLElement) element.current?.scrollTo(0, latest.offsetTop);
  }, [log]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The arrow keys scroll it.
    <div ref={element} class="exercise-log" role="log" aria-label="Output" tabIndex={0}>
      {log.length === 0 && (
        <div>
          <i>Run a check to see its output here.</i>
        </div>
      )}
      {log.map((entry, index) => (
        <div key={index}>
          <span>+{formatElapsedClockTime(entry.at - start, 0)} </span>
          {'check' in entry ? <CheckOutput {...entry} /> : <ChoiceOutput {...entry} />}
        </div>
      ))}
    </div>
  );
}
