export { LCR_STAGES } from './stages.ts';
