import type { VNode } from 'preact';
import type { HubTransportView } from '#presentation';
import { memo } from '../memo.ts';
import { Changes } from './Changes.tsx';
import { formatCount } from './format.ts';
import { Label } from './Part.tsx';

interface HubTransportProps {
  readonly hub: HubTransportView;
  readonly name: string;
}

/** Draws the mail that is waiting for delivery, and the delivered mail that the dumpster keeps. */
export const HubTransport = memo(
  ({ hub: { queued, dumpster, isDumpsterFull, isLost }, name }: HubTransportProps): VNode => (
    <div class="hub-transport" data-term="hub transport" data-lost={isLost || undefined}>
      <b>{isLost ? `✕ ${name} lost` : name}</b>
      <span data-queued={queued}>
        <Changes kind="message" count={queued} />
        {queued === 0
          ? 'queue empty'
          : `${formatCount(queued)} ${isLost ? 'at senders' : 'queued'}`}
      </span>
      {dumpster !== null && (
        <span data-term="transport dumpster" data-dumpster={dumpster}>
          <Changes kind="message" count={dumpster} />
          <Label
            full={`${formatCount(dumpster)} ${isDumpsterFull ? 'in the dumpster (full)' : 'kept in the dumpster'}`}
            short={`${formatCount(dumpster)} in dumpster`}
          />
        </span>
      )}
    </div>
  ),
);
