// Checks key moments and timeline steps in every scripted run, and in random ones.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { actionsOfScriptedRun } from '#model';
import { explainKeyMoment, narrateRun, type NarratedRun } from '#presentation';
import { everyScenario } from '../../model/support/every-scenario.ts';
import { actionLists, everyAction } from '../../model/support/random-runs.ts';
import { menuActionsAt } from './support/frames.ts';
import { expectShortHeadline, kindsOf, momentsOf, runOf } from './support/key-moments.ts';

const STEPS_OF_A_WORKING_SERVICE = new Set(['people', 'apart', 'catching-up', 'replica-behind']);

function expectNoStaleStep({ timeline: { steps, service } }: NarratedRun): void {
  for (const { from: at } of service.filter(({ value }) => value === 'down')) {
    const staleSteps = steps.filter(
      ({ key, from, to }) => STEPS_OF_A_WORKING_SERVICE.has(key) && from < at && at < to,
    );
    expect(staleSteps).toEqual([]);
  }
}

function expectWithinLimits(run: NarratedRun): void {
  expectNoStaleStep(run);
  const moments = momentsOf(run);
  expect(moments.length).toBeLessThanOrEqual(5);
  expect(moments.length > 0).toBe(run.timeline.actionTimes.length > 0);
  moments.forEach((moment, index) => {
    expectShortHeadline(moment.headline);
    expect(moment.at).toBeGreaterThan(moments[index - 1]?.at ?? -1);
    expect(moment.at).toBeGreaterThanOrEqual(moment.eventAt);
    expect(moment.at).toBeLessThanOrEqual(run.end);
    expect(explainKeyMoment(run, moment)).toMatchObject({
      id: moment.id,
      eventAt: moment.eventAt,
    });
  });
  for (const { eventAt } of moments.filter(
    (moment) => kindsOf(run, [moment]) === 'service-restored',
  ))
    expect(run.worldAt(eventAt).service.value).toBe('online');
}

test.each(everyScenario)('the scripted runs of %s', (_, load) => {
  const plan = load();
  for (const scripted of plan.scenario.tries)
    expectWithinLimits(narrateRun({ plan, actions: actionsOfScriptedRun(plan, scripted) }));
});

test.each([
  'one-server',
  'lcr',
  'scc-two-nodes',
  'ccr',
  'scr',
  'dag',
  'ag-two-replicas',
  'two-sites',
])('every menu action and random runs of %s', async (id) => {
  const { execution, plan } = runOf(id);
  for (const { action } of menuActionsAt(execution, plan.scenario.start))
    expectWithinLimits(runOf(id, ...action.split('\n').map((line) => `0s ${line}`)));
  await fc.assert(
    fc.property(actionLists(plan, everyAction(plan), 4), (actions) =>
      expectWithinLimits(narrateRun({ plan, actions })),
    ),
    { numRuns: 25 },
  );
});
