import type { VNode } from 'preact';
import type { ResourceBoxView, StartFaultView } from '#presentation';
import { STATE_ICON_PATHS } from './StateIcon.tsx';

/** How far a starting resource rises. A larger offset would cover the box below while paused. */
const RISE_PX = 2;

/** Converts a number of grid tracks to a percentage of the stack's size. */
function gridPercent(tracks: number, totalTracks: number): string {
  return `${Math.round((tracks * 10_000) / totalTracks) / 100}%`;
}

const PADLOCK_PATH = 'M2 5h1V4a3 3 0 0 1 6 0v1h1v6H2zm2.500 0h3V4a1.500 1.500 0 0 0-3 0z';

/** Draws a padlock on a resource that cannot start. It is solid once a start attempt has failed. */
function PadlockIcon({ isMet, words }: StartFaultView): VNode {
  return (
    <svg x="100%" y="50%" class="resource-labels">
      <title>{words}</title>
      <path
        class="lock"
        fill-rule="evenodd"
        d={isMet ? PADLOCK_PATH : `${PADLOCK_PATH}M3.500 6.500v3h5v-3z`}
      />
    </svg>
  );
}

/** The maximum label length that fits on one line of a narrow resource box. */
const MAX_SINGLE_LINE_LENGTH = 12;

/** Renders a two-word label both on one line and on two. CSS shows the version that fits. */
function LongLabel({ label }: { readonly label: string }): VNode {
  return (
    <>
      <text class="one-line" x="1.4em" dy="0.35em">
        {label}
      </text>
      {label.split(' ').map((line, index) => (
        <text key={line} class="two-lines" x="1.4em" y={`${-0.2 + index * 1.1}em`}>
          {line}
        </text>
      ))}
    </>
  );
}

interface ResourceBoxProps {
  readonly box: ResourceBoxView;
  readonly columns: number;
  readonly rows: number;
}

function ResourceBox({ box, columns, rows }: ResourceBoxProps): VNode {
  const { id, label, tone, word, done, below, lock, place } = box;
  const [left, top, right, bottom] = place;
  const isTall = bottom - top > 1;
  const isWide = (right - left) * 2 > columns;
  const isTwoLines =
    !isWide && label.length > MAX_SINGLE_LINE_LENGTH && label.split(' ').length === 2;
  return (
    <svg
      x={gridPercent(left - 1, columns)}
      y={gridPercent(top - 1, rows)}
      width={gridPercent(right - left, columns)}
      height={gridPercent(bottom - top, rows)}
      class="resource-box"
      data-tone={tone}
      data-resource={id}
      data-tall={isTall}
      transform={below > 0 ? `translate(0 ${RISE_PX * below})` : undefined}
    >
      <rect class="face" width="100%" height="100%" />
      {done !== null && <rect class="progress" width={`${done * 100}%`} />}
      <svg x={isTall ? '50%' : '0'} y="50%" class="resource-labels">
        <path class="mark" fill-rule="evenodd" d={STATE_ICON_PATHS[tone]} />
        {isTall ? (
          label.split(' ').map((line, index) => (
            <text key={line} y={`${1.5 + index * 1.2}em`}>
              {line}
            </text>
          ))
        ) : isTwoLines ? (
          <LongLabel label={label} />
        ) : (
          <text x="1.5em" dy="0.35em">
            {label}
          </text>
        )}
      </svg>
      {lock && <PadlockIcon {...lock} />}
      {!lock && isWide && word && (
        <svg x="100%" y="50%" class="resource-labels">
          <text x="-6" dy="0.35em" class="resource-state">
            {word}
          </text>
        </svg>
      )}
    </svg>
  );
}

interface ResourceStackProps {
  readonly boxes: readonly ResourceBoxView[];
  /** Whether the stack is laid out for a wide or a narrow node box. */
  readonly layout: 'wide' | 'narrow';
}

/** Draws the mailbox server's resources as a stack, each on top of its dependencies. */
export function ResourceStack({ boxes, layout }: ResourceStackProps): VNode {
  const columns = Math.max(...boxes.map(({ place }) => place[2])) - 1;
  const rows = Math.max(...boxes.map(({ place }) => place[3])) - 1;
  return (
    <svg class={`resource-stack ${layout}`}>
      {boxes.map((box) => (
        <ResourceBox key={box.id} box={box} columns={columns} rows={rows} />
      ))}
    </svg>
  );
}
