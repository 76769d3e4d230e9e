import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, planOf, type Plan, type Scenario } from '#model';
import { narrateRun } from '#presentation';
import {
  DAMAGE_TEXT,
  dumpsterTextOf,
  envelopeGridOf,
  simulateAccidents,
  simulateDiskFailures,
  simulateRedelivery,
  simulateSuspensions,
  suspensionVerdictsOf,
} from '#widgets/replication-loss/index.ts';
import { Damage, DiskFailures, Dumpster, Redelivery } from '#widgets/replication-loss/widget.ts';

const lcr = loadBuiltInScenario('lcr');
const planWith = (parameters: Partial<Scenario['parameters']> = {}): Plan =>
  planOf({ ...lcr, parameters: { ...lcr.parameters, ...parameters } });
const lossesOf = (plan: Plan): unknown[] =>
  dumpsterTextOf(simulateSuspensions(plan)).table.rows.map(([, lost]) => lost);

test('the current log reaches the passive copy only if the log disk is readable (aa998823)', () => {
  const newestLogs = simulateDiskFailures(planWith()).map(({ steps }) =>
    Object.values(steps).map(({ copies }) => copies.map(({ logs }) => logs.at(-1)?.state).join()),
  );
  expect(newestLogs).toEqual([
    ['current,missing', 'current,missing', 'safe,safe'],
    ['current,missing', 'lost,missing', 'lost,missing'],
  ]);
});

test('the cost of a log disk failure follows the scenario’s parameters', () => {
  const costIn = (plan: Plan): string | undefined =>
    simulateDiskFailures(plan)[1]?.steps.activation.verdict.details?.at(-1);
  expect(costIn(planWith())).toMatch(/12 min; 1 draft lost; 2 messages/);
  expect(costIn(planWith({ exchangeServicePack: 0 }))).toMatch(/2 messages and 1 draft lost$/);
});

/** Returns the kinds of event that follow some actions. */
function eventKindsAfter(plan: Plan, ...script: string[]): string[] {
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: script }) });
  return run.execution.occurrences.map(({ kind }) => kind);
}

test.each([0, 1])(
  'with service pack %i, only mail that the model resends is shown as redelivered (aa997963)',
  (exchangeServicePack) => {
    const plan = planWith({ exchangeServicePack });
    const events = eventKindsAfter(plan, '0s fail L', '10m activate-copy SG1');
    const isResent = events.includes('mail-sent-again');
    expect(isResent).toBe(exchangeServicePack > 0);
    expect(simulateRedelivery(plan).changes).toMatchObject([
      {
        kind: 'message',
        isRedelivered: isResent,
        verdicts: { activation: { tone: isResent ? 'online' : 'failed' } },
      },
      { kind: 'edit', isRedelivered: false, verdicts: { activation: { tone: 'failed' } } },
    ]);
  },
);

test('log shipping copies a deletion, but not a damaged page', () => {
  const plan = planWith();
  const damage = simulateAccidents(plan).map(({ moments }) =>
    Object.values(moments).map((moment) => [
      moment.isActiveDamaged,
      moment.isLogged,
      moment.isPassiveDamaged,
      moment.verdict.tone,
    ]),
  );
  expect(damage).toEqual([
    [
      [false, false, false, 'online'],
      [true, false, false, 'failed'],
      [true, false, false, 'online'],
    ],
    [
      [false, false, false, 'online'],
      [true, true, false, 'failed'],
      [true, true, true, 'failed'],
    ],
  ]);
  // The copy that the figure calls intact keeps working after its activation.
  const events = eventKindsAfter(plan, '0s damage-page SG1', '10m activate-copy SG1');
  expect(events.filter((kind) => kind.startsWith('service-'))).toEqual([
    'service-lost',
    'service-restored',
  ]);
});

test('the dumpster keeps only the newest mail, up to its size limit (aa997963)', () => {
  expect(lossesOf(planWith())).toEqual(['0', '77', '717', '7,437']);
  const doubled = planWith({ dumpsterSize: 2 * lcr.parameters.dumpsterSize });
  expect(lossesOf(doubled)).toEqual(['0', '0', '471', '7,191']);
});

test.each([
  ['15m', 1, ['pending', 'online']],
  ['20m', 1, ['failed', 'online']],
  ['15m', 0, ['failed', 'pending']],
])(
  'a suspension of %s with service pack %i has the verdicts %j (aa997963)',
  (id, exchangeServicePack, tones) => {
    const { suspensions } = simulateSuspensions(planWith({ exchangeServicePack }));
    const verdicts = suspensions
      .filter((suspension) => suspension.id === id)
      .flatMap(suspensionVerdictsOf);
    expect(verdicts.map(({ tone }) => tone)).toEqual(tones);
  },
);

test('a longer suspension has more envelopes, and they all fit the grid', () => {
  const { suspensions } = simulateSuspensions(planWith());
  let previous = 0;
  for (const suspension of suspensions) {
    const { lost, redelivered, capacity, rows, columns } = envelopeGridOf(suspension, suspensions);
    expect(lost > 0).toBe(suspension.messagesLost > 0);
    expect(lost + redelivered).toBeGreaterThan(previous);
    expect(lost + capacity).toBeLessThanOrEqual(rows * columns);
    previous = lost + redelivered;
  }
});

test('the Markdown export has the results', () => {
  const usage = { name: '', attributes: { scenario: 'lcr' }, childrenMarkdown: '' };
  const loader = { builtIn: loadBuiltInScenario, listed: () => [lcr], exercise: () => undefined };
  expect(DiskFailures.toMarkdown(usage, loader)).toContain('1 draft lost');
  expect(Redelivery.toMarkdown(usage, loader)).toContain('Redelivered');
  expect(Damage.toMarkdown(usage, loader)).toContain('both copies');
  expect(Damage.toMarkdown(usage, loader)).toContain(DAMAGE_TEXT.note);
  expect(Dumpster.toMarkdown(usage, loader)).toContain('| 717 | 245 | 241 |');
});
