import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  countMail,
  execute,
  planOf,
  worldAt,
  type Action,
  type Execution,
  type Plan,
} from '#model';
import { loadScenarios } from '#authoring';
import { actionLists, everyAction } from '../../support/random-runs.ts';
import { runReplication } from '../../support/run-replication.ts';
import { runCount } from '../../support/run-count.ts';

const FOUR_HOURS = 4 * 3_600_000;

/** Totals the messages that a run's events report as due for redelivery, redelivered and lost. */
function reportedMailOf({ occurrences }: Execution) {
  const totals = { due: 0, redelivered: 0, lost: 0, restoredWithoutLogs: false };
  const restored = new Map<string, { readonly mailSentAgain: number; readonly mailLost: number }>();
  for (const { kind, subject, values } of occurrences) {
    if (kind === 'copy-restored') restored.set(subject, values);
    if (kind === 'mail-sent-again') totals.redelivered += values.messages;
    if (kind === 'restore-ended') totals.restoredWithoutLogs ||= !values.hasLogs;
    if (kind !== 'copy-activated') continue;
    totals.due += restored.get(subject)?.mailSentAgain ?? 0;
    totals.lost += restored.get(subject)?.mailLost ?? 0;
  }
  return totals;
}

/** Returns actions that can cause mail loss, mixed with frequent copy activations. */
function candidateActionsFor(plan: Plan): readonly Action[] {
  const verbs = 'power-off power-on cut mend fail repair hang wake move write'.split(' ');
  const faultActions = everyAction(plan).filter(({ verb }) => verbs.includes(verb));
  const activations = plan.copies.map(({ id }): Action => ({ verb: 'activate-copy', part: id }));
  return [
    ...faultActions,
    ...faultActions.flatMap((_, index) => (index % 3 === 0 ? activations : [])),
  ];
}

/** The ID and compiled form of every scenario whose main service is a mailbox server. */
const PLANS = loadScenarios()
  .map((scenario): [string, Plan] => [scenario.id, planOf(scenario)])
  .filter(([, { mailboxServers, mainGroup }]) => mailboxServers.includes(mainGroup));

describe('mail awaiting redelivery from the transport dumpster', () => {
  test('is still redelivered if the mailbox server moves back while the database is mounting', () => {
    const lines = ['8s cut NODE1.public', '45s mend NODE1.public', '46s move EXMBX NODE1'];
    const { execution } = runReplication(lines, { scenario: 'ccr' });
    const { run, steadyAt } = execution;
    expect(reportedMailOf(execution)).toMatchObject({ due: 2, redelivered: 2 });
    const mail = countMail(run.plan, worldAt(execution, steadyAt), steadyAt);
    expect(mail).toMatchObject({ waiting: 0, lost: 0 });
  });

  test.each(PLANS)(
    'is redelivered or counted as lost in %s after random sequences of actions',
    async (_, plan) => {
      await fc.assert(
        fc.property(actionLists(plan, candidateActionsFor(plan)), (actions) => {
          const execution = execute({ plan, actions });
          const at = execution.steadyAt + FOUR_HOURS;
          const world = worldAt(execution, at);
          const mail = countMail(plan, world, at);
          const { due, redelivered, lost, restoredWithoutLogs } = reportedMailOf(execution);
          const isOnline = world.service.value === 'online';
          expect({ ...mail, redelivered }).toMatchObject({
            duplicated: 0,
            ...(isOnline && { waiting: 0, redelivered: due }),
            ...(!restoredWithoutLogs && { lost }),
          });
        }),
        { numRuns: runCount(80), seed: 37 },
      );
    },
  );
});
