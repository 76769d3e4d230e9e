import type { FailureRateName } from './failure-rates.ts';

/** The adjustable inputs: the server crash rate and the repair time. */
export interface CrashRateAndRepairTime {
  /** Crashes per server per year. */
  readonly crashesAYear: number;
  /** The mean time to repair a fault that needs a site visit. */
  readonly comesAfterMs: number;
}

/** A failure and the outage that it caused. */
export interface Fault {
  /** The time since the start of the year. */
  readonly atMs: number;
  readonly kind: FailureRateName;
  /** The downtime caused by this fault, including any after the end of the year. */
  readonly outageMs: number;
  /** True if this fault has no downtime of its own because the service was already down. */
  readonly isDuringOtherOutage: boolean;
  /**
   * Timed actions, such as `2m power-off NODE1`, that reproduce this outage and its repair from the
   * start of the scenario.
   */
  readonly run: readonly string[];
  /** The time of this fault in `run`, which may begin with earlier faults of the year. */
  readonly atInRunMs: number;
}

/** A year of 365 days that starts with a healthy cluster. */
export interface SimulatedYear {
  readonly number: number;
  /** The total downtime of all faults. */
  readonly downtimeMs: number;
  readonly faults: readonly Fault[];
}

/** Simulates any number of years of one cluster. */
export interface YearSimulator {
  /** Simulates one year. The result does not depend on the order in which years are requested. */
  year(number: number): SimulatedYear;
}

export interface AvailabilityStats {
  /** The fraction of time for which the service is online, from 0 to 1. */
  readonly availability: number;
  /** The 95% confidence interval of the availability. */
  readonly interval: readonly [number, number];
  /** The mean downtime per year, in minutes. */
  readonly minutesAYear: number;
  /** The median downtime per year. */
  readonly medianMs: number;
  /** Minutes of downtime per year by cause, largest first. Causes with no downtime are omitted. */
  readonly byKind: Readonly<Partial<Record<FailureRateName, number>>>;
}
