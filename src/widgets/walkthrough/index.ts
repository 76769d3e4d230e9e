export { OUTPUT_LABEL, checksOf, outputOf } from './output.ts';
export { sourceOf, stageOf, stageSetOf } from './steps.ts';
export type { WalkthroughSource, WalkthroughStep } from './steps.ts';
