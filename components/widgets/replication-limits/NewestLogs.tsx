// A close-up of two diverged copies, which is large enough to follow one draft.
import type { VNode } from 'preact';
import { Drawing, Line, ServerShape } from '../../shared/design-picture/shapes.tsx';
import type { Change } from '../../shared/diagram/parts/logs/Changes.tsx';
import { LogBox, type LogState } from '../../shared/diagram/parts/logs/LogBox.tsx';
import { SIZE, Tile, indexesBelow } from './marks.tsx';

/** The most diverged logs that the close-up has room for. */
export const CLOSE_UP_LOGS = 3;
const PITCH = 45;
const FLOORS = { old: 88, new: 208 } as const;
const LEFT = { shared: 32, discarded: 243 } as const;
const GAP = 7;
const DRAFT = { kind: 'edit', fate: 'lost' } as const;

interface LogRowProps {
  readonly x: number;
  readonly y: number;
  readonly numbers: readonly number[];
  readonly state: LogState;
  readonly isIntact?: boolean;
  /** The change on each log. Of several drafts, the last is the reader's. */
  readonly change?: Change;
}

function LogRow({ x, y, numbers, change, ...look }: LogRowProps): VNode {
  const lastX = (numbers.length - 1) * PITCH;
  return (
    <g transform={`translate(${x} ${y})`}>
      {numbers.map((log, index) => (
        <g key={log} class="numbered-log" transform={`translate(${index * PITCH})`}>
          <LogBox {...look} changes={change ? [change] : []} transform="scale(0.78)" />
          <text class="log-label" y="-6" data-state={look.isIntact ? 'unused' : look.state}>
            #{log}
          </text>
        </g>
      ))}
      {change?.kind === 'edit' && (
        <Tile
          x={lastX - 38}
          y={-53}
          width={64}
          height={16}
          tone="failed"
          label="Your draft"
          isSolid
        />
      )}
    </g>
  );
}

const Written = ({ y, when }: { readonly y: number; readonly when: string }): VNode => (
  <text x="212" y={y - 19} text-anchor="start">
    Written {when}{' '}
    <tspan x="212" dy="1.15em">
      the failover
    </tspan>
  </text>
);

interface NewestLogsProps {
  /** The number of logs that have diverged, and the number of the newest. */
  readonly count: number;
  readonly last: number;
  readonly isReplaced: boolean;
}

export function NewestLogs({ count, last, isReplaced }: NewestLogsProps): VNode {
  const row = indexesBelow(CLOSE_UP_LOGS + 1).map((index) => last - CLOSE_UP_LOGS + index);
  const [shared, numbers] = [row.slice(0, -count), row.slice(-count)];
  const xOf = (index: number): number =>
    LEFT.shared + index * PITCH + (index < shared.length ? 0 : GAP);
  const range = count === 1 ? `log ${last}` : `logs ${numbers[0]} to ${last}`;
  const description = isReplaced
    ? `NODE1 has discarded its ${range}, with your draft, and has copied NODE2’s instead.`
    : `Both nodes have ${range}, but with different contents. Only NODE1 has your draft.`;
  const old = { y: FLOORS.old, numbers, state: 'lost', change: DRAFT } as const;
  const mail = { x: xOf(shared.length), numbers, change: { kind: 'message' } } as const;
  return (
    <Drawing {...SIZE} description={description}>
      <ServerShape
        x={4}
        y={6}
        width={198}
        height={88}
        label="NODE1, now passive"
        isActive={false}
      />
      <ServerShape x={4} y={132} width={198} height={82} label="NODE2, now active" isActive />
      {Object.values(FLOORS).map((y) => (
        <LogRow key={y} x={LEFT.shared} y={y} numbers={shared} state="safe" />
      ))}
      <LogRow {...mail} y={FLOORS.new} state={isReplaced ? 'safe' : 'at-risk'} />
      {[...shared.map(() => '='), ...numbers.map(() => (isReplaced ? '↑' : '≠'))].map(
        (sign, index) => (
          <g key={index} transform={`translate(${xOf(index)} 118)`}>
            <text class="sweep-sign" data-variant={sign === '↑' ? 'active' : undefined}>
              {sign}
            </text>
          </g>
        ),
      )}
      {isReplaced ? (
        <>
          <LogRow {...mail} y={FLOORS.old} state="safe" />
          <Line path="M204 76h14" arrow="right" variant="failed" />
          <g data-logs="discarded">
            <text class="sweep-sign" x="288" y="25" data-variant="failed">
              Discarded
            </text>
            <LogRow {...old} x={LEFT.discarded + ((shared.length - 1) * PITCH) / 2} />
          </g>
        </>
      ) : (
        <>
          <LogRow {...old} x={mail.x} isIntact />
          <Written y={FLOORS.old} when="before" />
        </>
      )}
      <Written y={FLOORS.new} when="after" />
    </Drawing>
  );
}
