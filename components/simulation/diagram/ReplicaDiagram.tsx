import type { VNode } from 'preact';
import { describeFrame, describeOutdatedNodes } from '#presentation';
import type {
  TimeoutCountdownView,
  Frame,
  ReplicasView,
  ReplicaView,
  ReplicationLinkView,
} from '#presentation';

const RADIUS = 25;
const CIRCUMFERENCE = 2 * Math.PI * RADIUS;

function Dial({
  dial: { id, name, look, says, seconds, left },
}: {
  readonly dial: TimeoutCountdownView;
}): VNode {
  return (
    <li data-look={look} data-term={`${id} timeout`}>
      <svg viewBox="0 0 60 60" aria-hidden="true">
        <circle class="dial-face" cx="30" cy="30" r={RADIUS} />
        <circle
          class="dial-remaining"
          cx="30"
          cy="30"
          r={RADIUS}
          stroke-dasharray={`${(CIRCUMFERENCE * left).toFixed(1)} ${CIRCUMFERENCE.toFixed(1)}`}
          transform="rotate(-90 30 30)"
        />
        {look === 'goes' && <path d="M20 31l7 7 13-15" />}
        {(look === 'rang' || look === 'decides') && <path d="M22 22l16 16m0-16L22 38" />}
        {look !== 'goes' && look !== 'idle' && seconds > 0 && (
          <text x="30" y="30">
            {`${seconds}\u00a0s `}
            <tspan x="30" y="43">
              left
            </tspan>
          </text>
        )}
      </svg>
      <b>
        {name}
        <i> timeout</i>
      </b>
      <span>{says}</span>
    </li>
  );
}

function Dials({ dials }: { readonly dials: readonly TimeoutCountdownView[] }): VNode {
  return (
    <ol class="dials" aria-label="Availability group timeouts">
      {dials.map((dial) => (
        <Dial key={dial.id} dial={dial} />
      ))}
    </ol>
  );
}

/** A point in the area between the replicas, in percentages of its width and height. */
type Point = readonly [x: number, y: number];

/** The distance between a commit line and its acknowledgement line. */
const lineGapFor = (count: number): number => 20 / Math.max(2, count - 1);

/** Returns the y position (in %) of a replica's centre in the right-hand column. */
const centreYOf = (replicaIndex: number, count: number): number =>
  ((replicaIndex - 0.5) / (count - 1)) * 100;

/** Returns the y position (in %) at which the line to `replica` leaves the left-hand replica. */
const exitYOf = (replicaIndex: number, count: number): number =>
  50 + (replicaIndex - count / 2) * (60 / count);

/** Returns the points of the line that connects two replicas. */
function connectionPathOf({ from, to }: ReplicationLinkView, count: number): readonly Point[] {
  if (from === 0)
    return [
      [0, exitYOf(to, count)],
      [100, centreYOf(to, count)],
    ];
  if (to === 0)
    return [
      [100, centreYOf(from, count)],
      [0, exitYOf(from, count)],
    ];
  return [
    [0, centreYOf(from, count)],
    [65, centreYOf(from, count)],
    [65, centreYOf(to, count)],
    [0, centreYOf(to, count)],
  ];
}

const shiftVertically = (path: readonly Point[], by: number): readonly Point[] =>
  path.map(([x, y]) => [x, y + by]);

/** Returns the point at a given fraction of a path. All segments count as equally long. */
function pointOn(path: readonly Point[], fraction: number): Point {
  const along = (fraction % 1) * (path.length - 1);
  const segment = Math.floor(along);
  const [[ax, ay], [bx, by]] = path.slice(segment, segment + 2) as [Point, Point];
  return [ax + (bx - ax) * (along - segment), ay + (by - ay) * (along - segment)];
}

interface LineProps {
  readonly path: readonly Point[];
  readonly kind: 'commit' | 'answer' | 'waiting';
  /** The positions of the moving dots that represent messages, from 0 to 1 along the line. */
  readonly dotPositions: readonly number[];
}

function Line({ path, kind, dotPositions }: LineProps): VNode {
  return (
    <>
      {path.slice(1).map(([x, y], index) => {
        const [fromX, fromY] = path[index] as Point;
        return <line key={index} x1={`${fromX}%`} y1={`${fromY}%`} x2={`${x}%`} y2={`${y}%`} />;
      })}
      {dotPositions.map((fraction, index) => {
        const [x, y] = pointOn(path, fraction);
        return <circle key={index} class={kind} cx={`${x}%`} cy={`${y}%`} r="5" />;
      })}
    </>
  );
}

interface CommitsProps {
  readonly links: readonly ReplicationLinkView[];
  readonly replicaCount: number;
  readonly animationPhase: number;
}

/** Draws commits from the primary and acknowledgements from the secondaries. */
function Commits({ links, replicaCount, animationPhase }: CommitsProps): VNode {
  return (
    <svg class="commits" data-term="commits" aria-hidden="true">
      {links.map((link) => {
        const { to, state, isAnswered } = link;
        const path = connectionPathOf(link, replicaCount);
        const commitPath = isAnswered ? shiftVertically(path, -lineGapFor(replicaCount) / 2) : path;
        const isFlowing = state === 'flows';
        return (
          <g key={to} data-state={state}>
            {isAnswered && (
              <Line
                path={shiftVertically(path, lineGapFor(replicaCount) / 2).toReversed()}
                kind="answer"
                dotPositions={isFlowing ? [animationPhase + 0.25, animationPhase + 0.75] : []}
              />
            )}
            <Line
              path={commitPath}
              kind={isFlowing ? 'commit' : 'waiting'}
              dotPositions={
                isFlowing ? [animationPhase, animationPhase + 0.5] : state === 'waits' ? [0.07] : []
              }
            />
          </g>
        );
      })}
    </svg>
  );
}

interface BoxProps {
  readonly replica: ReplicaView;
  /** True if the server was stopped cleanly, so that the replica is not drawn as failed. */
  readonly isOffline: boolean;
  /** The availability group if this replica hosts it, otherwise null. */
  readonly group: ReplicasView | null;
}

function ReplicaBox({ replica: { id, look, word }, isOffline, group }: BoxProps): VNode {
  return (
    <div class="replica" data-part={id} data-look={isOffline ? 'offline' : look}>
      {group && (
        <span class="replica-tag" data-part={group.name} data-writes={group.takesWrites}>
          {group.takesWrites ? group.name : `${group.name}: no writes`}
        </span>
      )}
      <b>{id}</b>
      <span>{word}</span>
    </div>
  );
}

function Replicas({ view, nodes }: { readonly view: ReplicasView } & Pick<Frame, 'nodes'>): VNode {
  const { replicas, wires, beat, on } = view;
  const [first, ...others] = replicas.map((replica, index) => (
    <ReplicaBox
      key={replica.id}
      replica={replica}
      isOffline={nodes.find(({ id }) => id === replica.id)?.tone === 'offline'}
      group={index === on ? view : null}
    />
  ));
  const touchesFirstReplica = ({ from, to }: ReplicasView['wires'][number]): boolean =>
    from === 0 || to === 0;
  const count = replicas.length;
  return (
    <div class="replicas">
      {first}
      <Commits
        links={wires.filter(touchesFirstReplica)}
        replicaCount={count}
        animationPhase={beat}
      />
      <div class="other-replicas">{others}</div>
      <Commits
        links={wires.filter((wire) => !touchesFirstReplica(wire))}
        replicaCount={count}
        animationPhase={beat}
      />
    </div>
  );
}

/** Draws the replicas, the commits between them and the timeouts that monitor the primary. */
export function ReplicaDiagram({ frame }: { readonly frame: Frame }): VNode | null {
  const { replicas, witness } = frame;
  if (!replicas) return null;
  return (
    <div class="of-replicas" role="img" aria-label={describeFrame(frame)}>
      <Replicas view={replicas} nodes={frame.nodes} />
      {witness && (
        <p class="replica-witness" data-part={witness.id} data-tone={witness.tone}>
          Witness: <b>{witness.word}</b>
          {describeOutdatedNodes(witness)}
        </p>
      )}
      <Dials dials={replicas.dials} />
    </div>
  );
}
