import { parseDuration, parseTimedAction, planOf } from '#model';
import { narrateRun, type Frame } from '#presentation';
import { loadTestScenario } from '../../model/support/test-scenarios.ts';

/** Returns a scenario's frame. All times count from the start of the scenario. */
export function frameOf(scenario: string, when = '0s', ...lines: readonly string[]): Frame {
  const plan = planOf(loadTestScenario(scenario));
  const { start } = plan.scenario;
  const actions = lines.map((line) => ({
    at: start + parseDuration(line.split(' ')[0] ?? ''),
    action: parseTimedAction(plan, line).action,
  }));
  return narrateRun({ plan, actions }).frameAt(start + parseDuration(when));
}

/** One scenario for each diagram layout. */
export const SCENARIO_OF_EACH_LAYOUT = [
  'one-server',
  'scc-two-nodes',
  'lcr',
  'ccr',
  'scr',
  'two-sites',
  'dag-two-sites',
  'ag-three-replicas',
] as const;
