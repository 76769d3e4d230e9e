import { NODE_STATE_DISPLAY, SERVING_NODE_LABELS, type StateDisplay } from './labels.ts';
import { nodesServingClients, type SplitBrainEvent } from './simulate.ts';
import type { NodePairState } from './types.ts';

interface Lane {
  readonly name: string;
  /** The periods between changes of state, in seconds since the fault. */
  readonly spans: readonly (StateDisplay & { readonly from: number; readonly to: number })[];
}

function serviceDisplayOf(nodes: NodePairState): StateDisplay {
  const serving = nodesServingClients(nodes);
  const short = SERVING_NODE_LABELS[serving];
  if (serving === 'neither') return { tone: 'failed', text: 'unavailable', short: 'down' };
  return serving === 'both'
    ? { tone: 'failed', text: 'on both nodes', short: 'both' }
    : { tone: 'owner', text: `on ${short}`, short };
}

function asGap(span: Lane['spans'][number]): Lane['spans'][number] {
  return { ...span, tone: 'pending', text: `${span.to - span.from} s gap`, short: 'gap' };
}

/** Returns a lane for each node and one for the service, up to `end` seconds. */
export function splitBrainLanesOf(
  events: readonly SplitBrainEvent[],
  end: number,
): readonly Lane[] {
  const settled = events.filter(({ at }, index) => events[index + 1]?.at !== at);
  const lane = (name: string, displayOf: (nodes: NodePairState) => StateDisplay): Lane => {
    const changes = settled
      .map(({ at, nodes }) => ({ ...displayOf(nodes), from: at }))
      .filter(({ text }, index, all) => text !== all[index - 1]?.text);
    return {
      name,
      spans: changes.map((span, index) => ({ ...span, to: changes[index + 1]?.from ?? end })),
    };
  };
  const service = lane('Service', serviceDisplayOf).spans;
  // The period between NODE1's stop and the grant of the lease to NODE2 is deliberate.
  const grantedAt = events.find(({ leaseHolder }) => leaseHolder === 'second')?.at;
  const gap = service.findIndex(({ to, tone }) => to === grantedAt && tone === 'failed');
  return [
    lane('NODE1', ({ first }) => NODE_STATE_DISPLAY[first]),
    lane('NODE2', ({ second }) => NODE_STATE_DISPLAY[second]),
    { name: 'Service', spans: service.map((span, index) => (index === gap ? asGap(span) : span)) },
  ];
}

/** Returns how long both nodes or neither node served clients in the first `seconds`. */
export function secondsServedBy(
  serving: 'both' | 'neither',
  events: readonly SplitBrainEvent[],
  seconds: number,
): number {
  return events.reduce((total, { at, nodes }, index) => {
    const until = Math.min(seconds, events[index + 1]?.at ?? seconds);
    return nodesServingClients(nodes) === serving ? total + Math.max(0, until - at) : total;
  }, 0);
}
