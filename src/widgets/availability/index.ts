/**
 * Simulates thousands of years of random faults in a cluster and summarises the downtime. The code
 * is pure and deterministic, so any year can be reproduced from its seed and index.
 */
export { createYearSimulator } from './simulate-years.ts';
export { RECOVERY_DELAYS, FAILURE_RATES } from './failure-rates.ts';
export type { FailureRateName, FailureRate } from './failure-rates.ts';
export { availabilityStatsOf } from './statistics.ts';
export type {
  CrashRateAndRepairTime,
  Fault,
  YearSimulator,
  AvailabilityStats,
  SimulatedYear,
} from './types.ts';
