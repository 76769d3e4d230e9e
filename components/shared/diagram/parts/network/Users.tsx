import type { VNode } from 'preact';
import { formatCount } from '#helpers';
import type { ClientsView } from '#presentation';
import { memo } from '../../../rendering/memo.ts';
import { Label } from '../Part.tsx';

const FIGURES = 8;
const FIGURE = 'a3 3 0 1 0 .1 0zm-6 16c0-11 12-11 12 0z';
const CROWD_ROWS = 5;

export const userSymbolAt = (index: number): string => `M${7 + index * 16} 1${FIGURE}`;
/** A dot is a line of zero length with round caps. */
const dotAt = (index: number): string =>
  `M${Math.floor(index / CROWD_ROWS)} ${index % CROWD_ROWS}h0`;

function describeUsers({
  count,
  connected,
  isReconnecting,
  noun = 'users',
}: ClientsView): readonly [string, string] {
  const total = formatCount(count);
  if (connected > 0 && connected < count)
    return [
      `${formatCount(connected)} of ${total} ${noun} connected`,
      `${formatCount(connected)} of ${total} connected`,
    ];
  if (connected > 0) return [`${total} ${noun} connected`, `${total} ${noun} online`];
  return isReconnecting
    ? [`${total} ${noun} reconnecting`, `${total} reconnecting`]
    : [`${total} ${noun} disconnected`, `${total} ${noun} offline`];
}

/** If only some users are connected, at least one symbol is filled and at least one is not. */
function countFilledSymbols({ count, connected }: ClientsView, symbols: number): number {
  if (connected === 0) return 0;
  return connected < count
    ? Math.min(symbols - 1, Math.ceil((connected * symbols) / count))
    : symbols;
}

interface UsersProps {
  readonly clients: ClientsView;
  /** True to draw one dot for each user instead of a row of figures. */
  readonly showsEveryUser?: boolean;
  /** The caption, if the number of users is not known. */
  readonly label?: string;
}

/** Draws the users, filled while they are connected. */
export const Users = memo(({ clients, showsEveryUser = false, label }: UsersProps): VNode => {
  const [full, short] = label ? [label, label] : describeUsers(clients);
  const length = showsEveryUser ? clients.count : FIGURES;
  const filled = countFilledSymbols(clients, length);
  const shapes = Array.from({ length }, (_, index) =>
    (showsEveryUser ? dotAt : userSymbolAt)(index),
  );
  const size = showsEveryUser
    ? { class: 'crowd', viewBox: `-.5 -.5 ${Math.ceil(length / CROWD_ROWS)} ${CROWD_ROWS}` }
    : { width: FIGURES * 16, height: 18 };
  return (
    <div class="user-group" data-term="users">
      <b>
        <Label full={full} short={short} />
      </b>
      <svg {...size} aria-hidden="true">
        {filled < length && <path class="offline-users" d={shapes.slice(filled).join('')} />}
        {filled > 0 && <path d={shapes.slice(0, filled).join('')} />}
      </svg>
    </div>
  );
});
