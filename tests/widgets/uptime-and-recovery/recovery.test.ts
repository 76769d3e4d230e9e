import { expect, test } from 'vitest';
import { loadBuiltInScenario, findExercise } from '#authoring';
import { currentLogAtTime, planOf, runTry, worldAt } from '#model';
import { outcomeOf } from '#presentation';
import { CCR_DISK_CAVEAT } from '#widgets/ccr-disk-caveat.ts';
import { incidentOf, simulateRecoveries } from '#widgets/uptime-and-recovery/index.ts';
import { Recovery } from '#widgets/uptime-and-recovery/widget.ts';

const results = simulateRecoveries(loadBuiltInScenario);
const RESTORE = ['4h repair E', '4h repair L', '250m restore-backup mailbox-database'];

test.each([
  ['backup', 'one-server', RESTORE],
  ['scc', 'scc', RESTORE],
  ['lcr', 'lcr', ['10m activate-copy SG1']],
  ['ccr', 'ccr', ['10m move EXMBX NODE2']],
] as const)('%s matches the model at the default backup age', (design, scenario, recovery) => {
  const plan = planOf(loadBuiltInScenario(`all-faults-${scenario}`));
  const outcome = outcomeOf(runTry(plan, { do: ['0s fail E', '0s fail L', ...recovery] }));
  const { downtime, messagesLost } = incidentOf(results, { design });
  expect(downtime * 3_600).toBeCloseTo(outcome.downtimeMs / 1_000, 0);
  expect(messagesLost).toBe(outcome.messagesLost);
});

test.each(['backup', 'scc'] as const)('%s loses all mail since the backup', (design) => {
  // A message arrives every 3.75 s, which is 960 an hour.
  for (let age = 1; age <= 24; age += 0.5)
    expect(incidentOf(results, { design, age })).toMatchObject({
      loss: age,
      messagesLost: age * 960,
      meetsRpo: age <= 4,
      meetsRto: true,
      verdicts: [
        {
          tone: age <= 4 ? 'online' : 'failed',
          details: [expect.stringContaining((age * 960).toLocaleString('en-GB'))],
        },
        { tone: 'online' },
      ],
    });
});

test.each(['lcr', 'ccr'] as const)(
  '%s loses a mailbox change in the current log at any age',
  (design) => {
    const scenario = loadBuiltInScenario(`all-faults-${design}`);
    const [group] = worldAt(runTry(planOf(scenario), { do: [] }), 0).storageGroups;
    const logBefore = (ms: number): unknown =>
      group && currentLogAtTime(group.stream, scenario.start - ms);
    const lossMs = Math.round(incidentOf(results, { design }).loss * 3_600_000);
    expect(logBefore(lossMs)).toEqual(logBefore(0));
    expect(logBefore(lossMs + 1)).not.toEqual(logBefore(0));
    for (const [, ...loss] of results[design]) expect(loss).toEqual([lossMs / 1_000, 0, 1, 2]);
    expect(incidentOf(results, { design, rpo: 1 / 3_600, rto: 0.1 })).toMatchObject({
      meetsRpo: false,
      meetsRto: false,
      verdicts: [{ tone: 'failed', details: [expect.stringMatching(/^1 /)] }, { tone: 'failed' }],
    });
  },
);

test('the Markdown export compares the designs and includes the caveat about CCR', () => {
  const usage = { name: 'Recovery', attributes: { age: '2h' }, childrenMarkdown: '' };
  const markdown = Recovery.toMarkdown(usage, {
    builtIn: loadBuiltInScenario,
    exercise: findExercise,
    listed: () => [],
  });
  expect(markdown).toContain('| Server | 2 h: 1,920 messages');
  expect(markdown).toContain('| Copy | 10 s: 1 draft');
  expect(markdown).toContain(CCR_DISK_CAVEAT);
});
