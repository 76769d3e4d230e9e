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
import { Padlock } from '../../shared/design-picture/Padlock.tsx';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Span, TimeAxis } from '../../shared/controls/plot/lanes.tsx';
import { Arrow, Handle, Text, Tick } from '../../shared/controls/plot/marks.tsx';
import { FULL_LABEL_ROOM, layOutArrows, type ArrowLayout } from './request-labels.ts';

const LANE_HEIGHT = 30;
const ARBITER_LANE = 1;
/** A name of up to this many characters fits in the margin beside its lane. */
const SHORT_NAME = 7;

const LOCKS = { held: <Padlock />, open: <Padlock isOpen /> } as const;

const topOf = (lane: number): number => 32 + lane * 72;
const positionIn = ({ from, to }: ArbitrationSequence, at: Instant): Fraction =>
  (at - from) / (to - from);

export const hasShortNames = ({ lanes }: ArbitrationSequence): boolean =>
  lanes.every(({ name }) => name.length <= SHORT_NAME);

/** The length of an arrow that stops short of a label. */
const SHORT_ARROW = 10;
const SIDES = { left: { anchor: 'end', dx: -8 }, right: { anchor: 'start', dx: 8 } } as const;

const laneOf = ({ lanes }: ArbitrationSequence, { node }: SequenceRequest): number =>
  lanes.findIndex(({ name }) => name === node);

/** Returns the gaps that a request's arrow crosses, from its node on. Each has the number of the lane below it. */
function rowsOf(sequence: ArbitrationSequence, request: SequenceRequest): readonly number[] {
  const lane = laneOf(sequence, request);
  return lane < ARBITER_LANE
    ? [ARBITER_LANE]
    : Array.from({ length: lane - ARBITER_LANE }, (_, index) => lane - index);
}

const arrowLayoutsOf = (sequence: ArbitrationSequence): readonly ArrowLayout[] =>
  layOutArrows(
    sequence.requests.map((request) => ({
      x: positionIn(sequence, request.at),
      rows: rowsOf(sequence, request),
      hasLabel: request.text !== '',
    })),
  );

interface RequestMarkProps {
  readonly sequence: ArbitrationSequence;
  readonly request: SequenceRequest;
  readonly layout: ArrowLayout | undefined;
  /** False until playback reaches the request. */
  readonly isReached: boolean;
}

const RequestMark = memo(({ sequence, request, layout, isReached }: RequestMarkProps): VNode => {
  const { at, tone, kind, text, short } = request;
  const lane = laneOf(sequence, request);
  const x = positionIn(sequence, at);
  const [tail, tip, baseline] =
    lane < ARBITER_LANE
      ? [topOf(lane) + LANE_HEIGHT + 2, topOf(ARBITER_LANE) - 2, topOf(ARBITER_LANE) - 21]
      : [topOf(lane) - 2, topOf(ARBITER_LANE) + LANE_HEIGHT + 2, topOf(lane) - 17];
  const y = layout?.isShortened ? tip + Math.sign(tail - tip) * SHORT_ARROW : tail;
  const labelPlace = layout?.label;
  return (
    <g data-request={kind} data-tone={isReached ? tone : 'offline'} data-reached={isReached}>
      <Arrow x={x} y={y} tip={tip} />
      {labelPlace && (
        <Text x={x} y={baseline} {...SIDES[labelPlace.side]} short={short}>
          {labelPlace.room < FULL_LABEL_ROOM ? short : text}
        </Text>
      )}
    </g>
  );
});

/** The handle stops this many pixels short of each end, clear of the edges of a phone's screen. */
const HANDLE_INSET = 10;

function TimeHandle({ x, y }: { readonly x: number; readonly y: number }): VNode {
  return (
    <g transform={`translate(${Math.round((1 - 2 * x) * HANDLE_INSET)})`}>
      <Handle x={x} y={y} width={28} text="‹ ›" />
    </g>
  );
}

interface SequenceDiagramProps {
  readonly sequence: ArbitrationSequence;
  /** The playback position, within the sequence. Later events are grey. */
  readonly at: Instant;
  readonly hasHandle?: boolean;
}

/** Draws a lane for each node and for the quorum disk or witness, with the requests between them. */
export function SequenceDiagram(props: SequenceDiagramProps): VNode {
  const { sequence, at, hasHandle = false } = props;
  const { from, to, lanes, requests, renewalNote } = sequence;
  const description = useMemo(() => describeSequence(sequence).join(' '), [sequence]);
  const arrowLayouts = useMemo(() => arrowLayoutsOf(sequence), [sequence]);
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
          <g class="sequence-note" data-tone={renewalNote.tone}>
            <Text x={1} y={13} anchor="end">
              {renewalNote.text}
            </Text>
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
            layout={arrowLayouts[index]}
            isReached={request.at <= at}
          />
        ))}
        {lanes.map(({ name, spans }, lane) => (
          <g key={name} data-lane={name}>
            <Text x={0} y={topOf(lane) - 5} anchor="start" class="plot-strong sequence-name">
              {name}
            </Text>
            {spans.map(({ from: start, to: end, tone, text, short, lock }, index) => (
              <Span
                key={index}
                tone={tone}
                text={text}
                short={short}
                icon={lock && LOCKS[lock]}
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
        {hasHandle && <TimeHandle x={x} y={axis} />}
      </svg>
    </Canvas>
  );
}
