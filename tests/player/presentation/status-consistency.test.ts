// Tests that the status, the step label and the caption of one instant agree with each other.
import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { narrateRun, type Frame, type NarratedRun } from '#presentation';
import {
  stepNameAt,
  timelineStepsOf,
} from '#components/simulation/player/timeline/timeline-step-labels.ts';

function runOf(scenario: string, ...actions: string[]): NarratedRun {
  const plan = planOf(loadScenario(scenario));
  const script = { do: actions.length > 0 ? actions : (plan.scenario.tries[0]?.do ?? []) };
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, script) });
}

const frameAt = (run: NarratedRun, seconds: number): Frame =>
  run.frameAt((run.firstActionAt ?? 0) + seconds * 1_000);

function labelAt(run: NarratedRun, seconds: number): string {
  const { at, service } = frameAt(run, seconds);
  return stepNameAt(timelineStepsOf(run, 'parts'), at, service);
}

const captionOf = ({ timeline }: NarratedRun, headline: RegExp) =>
  timeline.captions.findLast(({ text }) => headline.test(text));

/** Returns the successive statuses that the reader sees after the first action. */
function statusesOf(run: NarratedRun): readonly string[] {
  const statuses = run.execution.occurrences.map(({ at }) => run.frameAt(at).displayedService);
  return statuses.filter((status, index) => status !== statuses[index - 1]);
}

test.each([
  ['scc-two-nodes', ['0s fail array']],
  ['lcr', ['0s fail E', '10m activate-copy SG1']],
])('in %s, the timeline has the colour of the status band after %j', (scenario, actions) => {
  const run = runOf(scenario, ...actions);
  const { service } = run.timeline;
  expect(service.length).toBeGreaterThan(1);
  expect(service.map(({ value }) => value)).toEqual(
    service.map(({ to }) => run.frameAt(to - 1).displayedService),
  );
});

describe('step labels', () => {
  test('a fault is undetected only until the health check fails', () => {
    const run = runOf('all-faults-scc', '0s crash information-store');
    expect([4, 5].map((at) => labelAt(run, at))).toEqual(['Fault undetected', 'Fault detected']);
  });

  test('the wait after forced quorum is not an undetected fault', () => {
    expect(labelAt(runOf('dag-two-sites'), 602)).toBe('Waiting');
  });

  test('detection lasts until the health check of a stalled replica times out', () => {
    expect(labelAt(runOf('ag-faults', '0s hang-check SQL1.sql'), 20)).toBe('Detection');
  });

  test('the last step is not named after it has ended', () => {
    const run = runOf('dag', '0s fail DB1.MBX1');
    expect([9, 11].map((at) => labelAt(run, at))).toEqual(['Mounting the database', 'Finished']);
  });
});

describe('the status', () => {
  test.each(['ccr-handoff', 'scr-site-lost'])('stays "recovering" throughout %s', (scenario) => {
    expect(statusesOf(runOf(scenario))).toEqual(['down', 'coming-back', 'online']);
  });

  test('is "down" while resources start for a database that may not be mounted', () => {
    const run = runOf('ccr-dial', '0s power-off NODE1');
    expect(statusesOf(run)).toEqual(['down']);
    expect(frameAt(run, 20).service).toBe('coming-back');
  });

  test('does not say that commits are waiting after SQL Server has crashed', () => {
    const { replicas } = frameAt(runOf('ag-two-replicas', '0s crash SQL1.sql'), 0);
    expect(replicas?.status[1]).toBe('clients cannot connect');
  });

  test.each([
    ['ccr-handoff', 1],
    ['scr-site-lost', 5_516],
  ])('counts the logs that the activated copy replays in %s', (scenario, logs) => {
    const run = runOf(scenario);
    expect(run.frameAt(captionOf(run, /^Log replay starts/)?.at ?? 0).copy?.replayQueueLength).toBe(
      logs,
    );
    expect(captionOf(run, /^Log replay starts/)?.why).toContain(logs.toLocaleString('en-GB'));
  });

  test('rounds a countdown in the same way as the time of its expiry', () => {
    const run = runOf('ag-no-witness', '0s power-off SQL2');
    const dialAt = (seconds: number) =>
      frameAt(run, seconds).replicas?.timeouts.find(({ id }) => id === 'heartbeat');
    expect(dialAt(30)?.statusText).toContain(`0:${Number.parseInt(dialAt(0)?.statusText ?? '')}`);
  });
});

describe('captions', () => {
  test('give the total downtime only after a second outage', () => {
    const run = runOf('five-heartbeats', '0s hang NODE1', '6s wake NODE1');
    expect(captionOf(run, /available again/)?.why).toMatch(
      /The outage lasted 25 s, which brings the total downtime to 31 s across 2 outages\.$/,
    );
    expect(captionOf(runOf('scc-two-nodes'), /available again/)?.why).not.toContain('total');
  });

  test('name every node on which the cluster service stops', () => {
    expect(captionOf(runOf('dag-two-sites'), /stops on MBX4/)?.why).toMatch(
      /also stops on MBX3, for the same reason\.$/,
    );
  });

  test('do not list a node that was shut down among those that lost quorum', () => {
    const run = runOf('share-back-unnoticed', '0s fail share', '15m shut-down NODE2');
    expect(captionOf(run, /stops on NODE1/)?.why).toMatch(/lost quorum\..* resources offline\.$/);
  });

  test('state data loss first', () => {
    const activation = runOf('lcr', '0s fail L', '10m activate-copy SG1');
    expect(captionOf(activation, /missing the latest/)?.why).toMatch(/^[^.]+ permanently lost\. /);
    const restore = runOf(
      'one-server',
      '0s fail L',
      '1m repair L',
      '2m restore-backup mailbox-database',
    );
    expect(captionOf(restore, /mail again/)?.why).toMatch(/^[^.]+ is lost\. /);
  });

  test('tell crash recovery from the replay queue', () => {
    const run = runOf('ccr', '0s crash information-store');
    expect(captionOf(run, /^Log replay starts/)?.why).toContain(
      'These logs are not included in the passive copy’s replay queue length',
    );
  });

  test('explain a blocked mount for as long as it lasts', () => {
    const run = runOf('ccr-dial', '0s power-off NODE1', '30m power-on NODE1');
    expect(frameAt(run, 600).narratedEvent?.text).toBe('NODE2 cannot mount the database');
  });
});
