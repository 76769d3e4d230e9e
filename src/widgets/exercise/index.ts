/** On-call exercises: the reader diagnoses a hidden fault, and the model calculates the result. */
export { encodeAttempt, MAX_STEPS, NEW_ATTEMPT, parseAttempt } from './attempt.ts';
export { CHECK_IDS, CHECKS, runCheck } from '../checks.ts';
export type { CheckId, InspectedCluster, Finding } from '../checks.ts';
export { clusterStateOf, playSteps, visibleLossOf } from './play.ts';
export type { CheckEntry, ChoiceEntry, Progress } from './play.ts';
export {
  describeDataLoss,
  describeDowntime,
  replayFragmentOf,
  reviewSteps,
  workedExampleOf,
} from './review.ts';
export type { Review } from './review.ts';
export { describeTarget } from './targets.ts';
export type { Attempt, ExerciseDefinition, Target } from './types.ts';
