import type { VNode } from 'preact';
import { formatCount } from '#helpers';
import type { DeliveryView } from '#presentation';
import { ChangeItem } from '../parts/logs/Changes.tsx';
import { Track } from '../parts/network/Track.tsx';

/** The shares of the journey at which mail leaves the network, and enters its copy's column. */
const LEAVES_NETWORK = 0.5;
const ENTERS_SERVER = 0.65;

/** The place of each redelivered message in its group. */
const RESENT_PLACES = ['0 0', '-9 -6', '9 -9'];

function Envelope({ source, messages, hasLabel }: DeliveryView & { hasLabel: boolean }): VNode {
  if (source === 'dumpster')
    return (
      <g transform="scale(1.4)">
        {RESENT_PLACES.slice(0, messages).map((place) => (
          <ChangeItem key={place} kind="message" fate="recovered" place={place} />
        ))}
      </g>
    );
  if (source === 'new' || !hasLabel) return <ChangeItem kind="message" />;
  const text = `${formatCount(messages)} delayed`;
  const width = 34 + text.length * 7;
  return (
    <g class="mail-batch">
      <rect x={-width / 2} y="-11" width={width} height="22" rx="5" />
      <ChangeItem kind="message" place={`${14 - width / 2} 0`} />
      <text x="10" y="4">
        {text}
      </text>
    </g>
  );
}

interface DeliveryProps {
  readonly delivery: DeliveryView;
  /** The column of the server that receives the mail. */
  readonly serverColumn: number;
  /** True if the current log is drawn. Otherwise, the mail goes straight down into the server. */
  readonly hasLog?: boolean;
}

/** Moves mail from Hub Transport along the network, into the server and on to the current log. */
export function Delivery({ delivery, serverColumn, hasLog }: DeliveryProps): VNode {
  const { progress, source } = delivery;
  const entersServer = hasLog ? ENTERS_SERVER : 1;
  const share = (from: number, to: number): number =>
    Math.min(1, Math.max(0, (progress - from) / (to - from)));
  const inServer = share(entersServer, 1);

  const leg =
    progress <= entersServer
      ? {
          name: 'to-server',
          x: 1 - share(0, LEAVES_NETWORK),
          y: share(LEAVES_NETWORK, entersServer),
        }
      : { name: 'to-log', x: inServer, y: inServer };
  return (
    <div
      class="mail-delivery"
      data-source={source}
      data-place={serverColumn}
      data-arriving={progress > LEAVES_NETWORK || undefined}
    >
      <Track class={source === 'new' ? leg.name : `${leg.name} steady`} x={leg.x} y={leg.y}>
        <Envelope {...delivery} hasLabel={progress <= entersServer} />
      </Track>
    </div>
  );
}
