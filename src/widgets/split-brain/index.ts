/** Models how four products respond, second by second, when two nodes lose contact. */
export {
  isLinkedAtTime,
  nodesServingClients,
  nodeStatesAtTime,
  simulateSplitBrain,
  parseSplitBrainRun,
  parseSplitBrainTime,
  splitBrainDurationOf,
  splitBrainRepairOf,
} from './simulate.ts';
export type { SplitBrainEvent, NodesServingClients, SplitBrainRun } from './simulate.ts';
export { SPLIT_BRAIN_PRODUCTS } from './products.ts';
export type { SplitBrainProductId } from './products.ts';
export type { Countdown, Delivery, SplitBrainFault } from './types.ts';
export { SERVING_NODE_LABELS, describeServingNodes, SETTING_LABELS } from './labels.ts';
export { secondsServedBy, splitBrainLanesOf } from './lanes.ts';
export { describeSplitBrainPicture } from './describe-picture.ts';
export type { FencingPicture } from './fencing.ts';
export { ETCD_MACHINES, type LeasePicture } from './lease.ts';
export type { SentinelsPicture } from './sentinels.ts';
export { splitBrainPictureAt } from './picture.ts';
export type { SplitBrainPicture } from './picture.ts';
export { describeSplitBrainRepairCost } from './repair-cost.ts';
export { describeWrites } from './writes.ts';
export type { UnreplicatedWrites } from './writes.ts';
export { formatSplitBrainShareLink, parseSplitBrainShareLink } from './share-link.ts';
export type { SplitBrainPlaybackState } from './share-link.ts';
