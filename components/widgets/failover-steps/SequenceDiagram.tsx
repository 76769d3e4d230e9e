import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Instant } from '#model';
import type { Fraction } from '#presentation';
import {
  describeSequence,
  type ArbitrationSequence,
  type SequenceRequest,
} from '#widgets/failover-steps/index.ts';
import { memo } from '../../shared/rendering/memo.ts';
import { Canvas } from '../../simulation/diagram/parts/Canvas.tsx';
import { Span, TimeAxis } from '../../shared/controls/plot/lanes.tsx';
import { Arrow, Handle, Text, Tick } from '../../shared/controls/plot/marks.tsx';

const LANE_HEIGHT = 30;
const ARBITER_LANE = 1;
/** A name of up to this many characters fits in the margin beside its lane. */
const SHORT_NAME = 7;

const topOf = (lane: number): number => 32 + lane * 72;
const positionIn = ({ from, to }: ArbitrationSequence, at: Instant): Fraction =>
  (at - from) / (to - from);

export const hasShortNames = ({ lanes }: ArbitrationSequence): boolean =>
  lanes.every(({ name }) => name.length <= SHORT_NAME);

interface RequestMarkProps {
  readonly sequence: ArbitrationSequence;
  readonly request: SequenceRequest;
  /** False until playback reaches the request. */
  readonly isReached: boolean;
}

const RequestMark = memo(({ sequence, request, isReached }: RequestMarkProps): VNode => {
  const { node, at, tone, kind, text, short } = request;
  const lane = sequence.lanes.findIndex(({ name }) => name === node);
  const x = positionIn(sequence, at);
  const [y, tip] =
    lane < ARBITER_LANE
      ? [topOf(lane) + LANE_HEIGHT + 2, topOf(ARBITER_LANE) - 2]
      : [topOf(lane) - 2, topOf(ARBITER_LANE) + LANE_HEIGHT + 2];
  const side =
    x < 0.35 ? ({ anchor: 'start', dx: 8 } as const) : ({ anchor: 'end', dx: -8 } as const);
  return (
    <g data-request={kind} data-tone={isReached ? tone : 'offline'} data-reached={isReached}>
      <Arrow x={x} y={y} tip={tip} />
      {text && (
        <Text x={x} y={topOf(Math.max(ARBITER_LANE, lane)) - 21} {...side} short={short}>
          {text}
        </Text>
      )}
    </g>
  );
});

interface SequenceDiagramProps {
  readonly sequence: ArbitrationSequence;
  /** The playback position, within the sequence. Later events are grey. */
  readonly at: Instant;
  readonly hasHandle?: boolean;
}

/** Draws a lane for each node and for the quorum disk or witness, with the requests between them. */
export function SequenceDiagram({ sequence, at, hasHandle = false }: SequenceDiagramProps): VNode {
  const { from, to, lanes, requests, renewalNote } = sequence;
  const description = useMemo(() => describeSequence(sequence).join(' '), [sequence]);
  const axis = topOf(lanes.length - 1) + LANE_HEIGHT + 18;
  const x = positionIn(sequence, at);
  return (
    <Canvas mode="still" description={description}>
      <svg
        class="plot lanes sequence-plot"
        height={axis + 28}
        data-short-names={hasShortNames(sequence)}
      >
        {renewalNote && (
          <g data-tone="owner">
            <Text x={1} y={13} anchor="end">{`↓ ${renewalNote}`}</Text>
          </g>
        )}
        {hasHandle && (
          <g class="plot-cursor">
            <Tick x={x} y={topOf(0) - 8} length={axis - topOf(0) + 10} />
          </g>
        )}
        {requests.map((request, index) => (
          <RequestMark
            key={index}
            sequence={sequence}
            request={request}
            isReached={request.at <= at}
          />
        ))}
        {lanes.map(({ name, spans }, lane) => (
          <g key={name} data-lane={name}>
            <Text x={0} y={topOf(lane) - 5} anchor="start" class="plot-strong sequence-name">
              {name}
            </Text>
            {spans.map(({ from: start, to: end, tone, text, short }, index) => (
              <Span
                key={index}
                tone={tone}
                text={text}
                short={short}
                from={positionIn(sequence, start)}
                to={positionIn(sequence, end)}
                y={topOf(lane)}
                height={LANE_HEIGHT}
                isReached={start <= at}
              />
            ))}
          </g>
        ))}
        <TimeAxis seconds={(to - from) / 1_000} y={axis} handle={hasHandle ? x : null} />
        {hasHandle && <Handle x={x} y={axis} width={28} text="‹ ›" />}
      </svg>
    </Canvas>
  );
}
