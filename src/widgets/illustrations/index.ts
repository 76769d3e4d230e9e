/** The data and text alternatives of the static pictures that show no simulated moment. */
export { describeDesign, designOf } from './design.ts';
export type { Design, DesignServer } from './design.ts';
