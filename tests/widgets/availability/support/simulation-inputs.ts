import { planOf } from '#model';
import { loadScenario } from '#authoring';
import type { CrashRateAndRepairTime } from '#availability';
import { SteadyStateCache } from '../../../../src/widgets/availability/steady-state-cache.ts';
import { failureModesOf } from '../../../../src/widgets/availability/failure-modes.ts';
import { remoteRecoveryActionsOf } from '../../../../src/widgets/availability/remote-recovery.ts';
import type { YearSimulationInputs } from '../../../../src/widgets/availability/year-simulation.ts';

export const HOUR = 3_600_000;

/** Each server crashes twice a year, and an on-site repair takes four hours. */
export const DEFAULT_CONDITIONS: CrashRateAndRepairTime = {
  crashesAYear: 2,
  comesAfterMs: 4 * HOUR,
};

export function simulationInputsOf(
  name: string,
  conditions: CrashRateAndRepairTime = DEFAULT_CONDITIONS,
): YearSimulationInputs {
  const plan = planOf(loadScenario(name));
  return {
    cache: new SteadyStateCache(plan),
    failureModes: failureModesOf(plan, conditions),
    recoveryActions: remoteRecoveryActionsOf(plan),
  };
}
