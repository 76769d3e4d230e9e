// The diagram's text alternative.
import type { FencingPicture } from './fencing.ts';
import { describeServingNodes, SERVING_NODE_LABELS as NAMES } from './labels.ts';
import { ETCD_MACHINES, type LeasePicture } from './lease.ts';
import type { SplitBrainPicture } from './picture.ts';
import type { SentinelsPicture } from './sentinels.ts';
import type { Delivery } from './types.ts';
import { describeWrites } from './writes.ts';

type Sentences = readonly (string | false | undefined)[];

const FATES: Readonly<Record<Delivery, string>> = {
  received: 'arrives',
  lost: 'does not arrive',
  unsent: 'is not sent',
};

const describeFencing = ({ devices, messages, confirmation }: FencingPicture): Sentences => [
  ...devices.map(({ statusText }, index) => `NODE${index + 1}’s fence device: ${statusText}`),
  ...messages.map(({ kind, target, delivery, text, delay }) =>
    kind === 'reply'
      ? `${NAMES[target]}’s fence device answers: ${text}`
      : `The request to fence ${NAMES[target]} ${FATES[delivery]}${delay ? `. ${delay.text}` : ''}`,
  ),
  confirmation,
];

const describeLease = ({ holder, lease, renewal, patroni, watchdog }: LeasePicture): Sentences => [
  `etcd runs on ${ETCD_MACHINES} other machines`,
  lease ? `${NAMES[holder]} holds the lease in etcd. ${lease.text}` : 'etcd is not responding',
  renewal && `NODE1’s renewal ${FATES[renewal]}`,
  `Patroni on NODE1: ${patroni.text}`,
  watchdog && `Watchdog on NODE1: ${watchdog.text}`,
];

const describeSentinels = ({ sides, timeout, tally, demotion }: SentinelsPicture): Sentences => [
  `Sentinels: ${sides[0]} on NODE1’s side and ${sides[1]} on NODE2’s`,
  timeout?.text,
  tally,
  demotion && `The order that makes NODE1 a replica ${FATES[demotion]}`,
];

export function describeSplitBrainPicture(picture: SplitBrainPicture): string {
  const { serving, nodes, warning, isLinked, missed, fencing, lease, sentinels } = picture;
  const sentences: Sentences = [
    describeServingNodes(serving),
    warning,
    ...nodes.map(({ id, statusText, quorum }) =>
      [`${id}: ${statusText}`, quorum?.text].filter(Boolean).join(', '),
    ),
    ...nodes.map(
      ({ id, writes }) =>
        !!writes?.seconds &&
        `${id} has ${writes.isLost ? 'lost' : 'not replicated'} ${describeWrites(writes)}`,
    ),
    `The link between the nodes is ${isLinked ? 'up' : 'down'}`,
    picture.partition === 'network' && 'Each group of clients can reach only one node',
    !!missed?.count && `NODE2 has missed ${missed.count} of ${missed.limit} advertisements`,
    ...(fencing ? describeFencing(fencing) : []),
    ...(lease ? describeLease(lease) : []),
    ...(sentinels ? describeSentinels(sentinels) : []),
  ];
  return `${sentences.filter(Boolean).join('. ')}.`;
}
