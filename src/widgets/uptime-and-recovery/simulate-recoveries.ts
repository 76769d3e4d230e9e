import { memoise } from '#helpers';
import {
  HOUR,
  logCloseTime,
  planOf,
  runTry,
  worldAt,
  type Scenario,
  type ScriptedRun,
} from '#model';
import { outcomeOf } from '#presentation';
import { BACKUP_AGES, type RecoveryResult, type RecoveryResults } from './recovery.ts';

function simulateRecovery(
  scenario: Scenario,
  script: ScriptedRun,
  backupAge: number,
): RecoveryResult {
  const { start, parameters } = scenario;
  const execution = runTry(
    planOf({ ...scenario, parameters: { ...parameters, backupAge } }),
    script,
  );
  const { downtimeMs, messagesLost } = outcomeOf(execution);
  const downtime = Math.round(downtimeMs / 1_000);
  const activation = execution.occurrences.find((event) => event.kind === 'copy-restored');
  const [group] = worldAt(execution, start).storageGroups;
  if (!activation || !group)
    return [downtime, (messagesLost * parameters.messagePeriod) / 1_000, messagesLost, null, 0];
  const { log, editsLost, mailSentAgain } = activation.values;
  const recoveryPoint = logCloseTime(group.stream, log);
  return [downtime, (start - recoveryPoint) / 1_000, messagesLost, editsLost, mailSentAgain];
}

/** Caches each scenario's results, which a page and its Markdown export both need. */
const simulateEveryAge = memoise((scenario: Scenario): readonly RecoveryResult[] => {
  const script = scenario.tries.find(({ id }) => id === 'both-disks');
  if (!script) throw new Error(`scenario "${scenario.id}" needs the "try" entry "both-disks"`);
  const { min, max, step } = BACKUP_AGES;
  return Array.from({ length: (max - min) / step + 1 }, (_, index) =>
    simulateRecovery(scenario, script, (min + index * step) * HOUR),
  );
});

/** Runs every failure that the reader can choose at build time, so that dragging is only a lookup. */
export function simulateRecoveries(builtIn: (id: string) => Scenario): RecoveryResults {
  return {
    backup: simulateEveryAge(builtIn('all-faults-one-server')),
    lcr: simulateEveryAge(builtIn('all-faults-lcr')),
    scc: simulateEveryAge(builtIn('all-faults-scc')),
    ccr: simulateEveryAge(builtIn('all-faults-ccr')),
  };
}
