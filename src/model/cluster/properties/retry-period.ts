import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import { numericPropertyReader } from './read.ts';

/** Returns the delay before a resource that was left failed is retried. */
export const retryPeriodOf = numericPropertyReader<ResolvedResource>(
  'RetryPeriodOnFailure',
  'retryPeriodOnFailure',
);

/** True if RetryPeriodOnFailure is at least RestartPeriod, as the Failover Cluster API requires. */
export function isValidRetryPeriod(retryPeriod: number, restartPeriod: number): boolean {
  return retryPeriod >= restartPeriod;
}
