import { memoise } from '#helpers';
import { planOf, type Plan, type Scenario } from '#model';

/** Returns the same plan for as long as `loadScenario` returns the same scenario. */
export const cachedPlanOf = memoise((scenario: Scenario): Plan => planOf(scenario));
