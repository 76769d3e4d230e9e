import { expect, test } from 'vitest';
import { loadScenario, loadScenarioFile } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { narrateRun, outageBreakdownOf, type NarratedRun } from '#presentation';
import {
  stepNameAt,
  TIMELINE_STEP_LABELS,
  timelineStepsOf,
} from '#components/simulation/player/timeline/timeline-step-labels.ts';

function runOf(scenario: string, actions?: readonly string[]): NarratedRun {
  const plan = planOf(loadScenario(scenario));
  const script = { do: actions ?? plan.scenario.tries[0]?.do ?? [] };
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, script) });
}

const breakdownOf = ({ timeline, end }: NarratedRun): readonly string[] =>
  (outageBreakdownOf(timeline, end) ?? []).map(
    ({ key, seconds }) => `${seconds} s ${TIMELINE_STEP_LABELS[key][1]}`,
  );

test('the wait for the cluster service to restart is not attributed to an administrator', () => {
  expect(breakdownOf(runOf('share-back-unnoticed'))[0]).toBe('60 s waiting for recovery to start');
});

test('a wait is attributed to an administrator only if it ends with an action', () => {
  expect(breakdownOf(runOf('scr-site-lost')).filter((line) => /waiting|until/.test(line))).toEqual([
    '3600 s waiting for an administrator',
  ]);
});

test('a short wait that ends with a repair is also attributed to an administrator', () => {
  const run = runOf('one-server', ['0s power-off SERVER1', '5s power-on SERVER1']);
  expect(breakdownOf(run)[0]).toBe('5 s waiting for an administrator');
});

test('a node that boots during a failover does not change the breakdown of the downtime', () => {
  const failover = breakdownOf(runOf('scc-two-nodes', ['0s power-off NODE1']));
  const run = runOf('scc-two-nodes', ['0s power-off NODE1', '2s power-on NODE1']);
  expect(breakdownOf(run)).toEqual(failover);
});

test('the wait for the only server to boot is attributed to Windows', () => {
  const run = runOf('one-server', ['0s power-off SERVER1', '5s power-on SERVER1']);
  expect(outageBreakdownOf(run.timeline, run.end)?.map(({ key }) => key)).toContain('booting');
});

test('a second fault does not count as the action of an administrator', () => {
  const run = runOf('ccr', ['0s crash information-store', '2s fail share']);
  expect(breakdownOf(run)[0]).toBe('3 s until the fault was noticed');
});

test('powering off a node to end a stalled recovery counts as the action of an administrator', () => {
  const run = runOf('ccr', ['0s fail disks-1', '10m power-off NODE1']);
  expect(breakdownOf(run).join()).toMatch(/5\d\d s waiting for an administrator/);
});

test('forcing quorum counts as the action of an administrator', () => {
  const actions = ['0s power-off NODE1', '0s power-off NODE2', '10m force-quorum NODE3'];
  expect(breakdownOf(runOf('three-nodes', actions)).join()).toMatch(/5\d\d s waiting for an admin/);
});

test('a wait is split at the repair if the cluster retries some time after it', () => {
  const run = runOf('scc-two-nodes', ['0s fail Q', '10m repair Q']);
  expect(breakdownOf(run).filter((line) => /waiting|until/.test(line))).toEqual([
    '581 s waiting for an administrator',
    '2 s waiting for recovery to start',
  ]);
});

test.each([
  ['checks quorum', 12],
  ['starts services', 27],
  ['mounts the database', 38],
])('the time for which a node is frozen while it %s counts as waiting', (_, seconds) => {
  const actions = ['0s power-off NODE1', `${seconds}s hang NODE2`, '5m wake NODE2'];
  expect(breakdownOf(runOf('scc-two-nodes', actions))).toContain(
    `${300 - seconds} s waiting for an administrator`,
  );
});

test('a start that is blocked but never fails is not described as a failed attempt', () => {
  const run = runOf('ag-two-replicas', ['0s hang-service SQL1.sql', '20s wake SQL1.sql']);
  expect(breakdownOf(run).at(-1)).toBe('12 s waiting for resources to start');
});

test('the time to reassign mailboxes after an SCR activation is named and explained', () => {
  const run = runOf('scr-site-lost');
  const steps = timelineStepsOf(run, 'parts');
  const at = steps[3]?.from ?? 0;
  expect(breakdownOf(run).at(-1)).toBe('240 s to reassign mailboxes');
  expect(stepNameAt(steps, at)).toBe('Reassigning mailboxes');
  expect(run.frameAt(at).narratedEvent?.why).toContain('an administrator has reassigned');
});

test('the time for which every replica is powered off does not count as detection', () => {
  const powerCut = ['SQL1', 'SQL2', 'SQL3'].map((node) => `0s power-off ${node}`);
  const run = runOf('ag-three-replicas', [...powerCut, '10m power-on SQL2', '10m power-on SQL3']);
  expect(breakdownOf(run)[0]).toBe('600 s waiting for an administrator');
});

test('the last step says that a replica is behind only until it has caught up', () => {
  const run = runOf('ag-three-replicas', ['0s restart SQL2']);
  const steps = timelineStepsOf(run, 'parts');
  const caughtUp = steps.at(-1)?.to ?? 0;
  expect(stepNameAt(steps, caughtUp - 1)).toMatch(/Replica not synchronised$/);
  expect(stepNameAt(steps, caughtUp)).toMatch(/Finished$/);
});

test('a replica that never catches up is still behind at the end of the run', () => {
  const run = runOf('ag-three-replicas', ['0s power-off SQL2']);
  expect(stepNameAt(timelineStepsOf(run, 'parts'), run.end)).toMatch(/Replica not synchronised$/);
});

test('the quiet time before a second fault is not counted as detecting that fault', () => {
  const run = runOf('scc-two-nodes', ['0s move EXMBX NODE2', '1m power-off NODE2']);
  const detection = timelineStepsOf(run, 'parts').find(({ key }) => key === 'silence');
  expect(detection?.from).toBe(run.execution.run.actions[1]?.at);
});

test.each(['50s', '5m'])('a second outage at %s starts its own step, however short', (time) => {
  const run = runOf('scc-two-nodes', ['0s power-off NODE1', `${time} fail array`]);
  const failedAt = run.timeline.actionTimes.at(-1);
  expect(run.timeline.steps.find(({ from }) => from === failedAt)?.key).toBe('unnoticed');
});

test('the time between two faults is called waiting only if the service is down', () => {
  const labelAfter = (...faults: readonly string[]): string => {
    const run = runOf('dag', [...faults, '5m power-off MBX1']);
    const at = (run.firstActionAt ?? 0) + 240_000;
    return stepNameAt(timelineStepsOf(run, 'parts'), at, run.frameAt(at).service);
  };
  expect(labelAfter('0s power-off MBX3')).toMatch(/Service online$/);
  expect(labelAfter('0s power-off MBX2', '0s power-off MBX3')).toMatch(/Waiting$/);
});

test.each([[[]], [['0s pause-node SQL2']]])(
  'the wait for a briefly disconnected secondary replica counts as detection (earlier actions: %j)',
  (earlier: readonly string[]) => {
    const file = `${import.meta.dirname}/../../model/latent-faults/patching-the-secondary.yaml`;
    const plan = planOf(loadScenarioFile(file, 'patching-the-secondary.yaml'));
    const actions = actionsOfScriptedRun(plan, {
      do: [...earlier, '10s cut SQL2.public', '11s mend SQL2.public'],
    });
    const { timeline } = narrateRun({ plan, actions });
    const reconnectedAt = actions.at(-1)?.at ?? 0;
    expect(outageBreakdownOf(timeline, reconnectedAt)).toEqual([{ key: 'silence', seconds: 1 }]);
  },
);
