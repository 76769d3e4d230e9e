import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  describeElapsedTime,
  eventThatDecidedOutcome,
  keyMomentsOf,
  sentenceFor,
  storyboardOf,
  narrateRun,
  transcriptOf,
  logLevelOf,
} from '#presentation';
import { randomRuns } from '../../model/support/random-runs.ts';
import { cluster, type TestRun } from '../../model/support/cluster.ts';
import { expectWellFormedText } from './support/expect-text.ts';
import { powerLossHeadline } from './support/power-loss.ts';

const powerCut = cluster().at('0s', 'power-off NODE1').run();

const storyboardFramesOf = ({ execution }: TestRun) => storyboardOf(narrateRun(execution.run));

/** Returns the storyboard captions of a run with the given actions. */
function captionsFor(...actions: readonly string[]): readonly string[] {
  const script = actions.reduce((builder, action) => builder.at('0s', action), cluster());
  return storyboardFramesOf(script.run()).map(({ text }) => text);
}

test('the storyboard of a power cut shows the action, detection, takeover and result', () => {
  const [action, detection, takeover, result] = storyboardFramesOf(powerCut);
  expect(action).toMatchObject({ time: '0:00', until: '0:07', text: powerLossHeadline('NODE1') });
  expect(action?.frame).toMatchObject({ service: 'down', owner: 'NODE1' });
  expect(detection?.text).toBe('NODE2 declares NODE1 down');
  expect(takeover?.text).toBe('NODE2 takes over the shared disks');
  expect(result).toMatchObject({
    time: describeElapsedTime(
      powerCut.single('service-restored').at,
      powerCut.single('node-powered-off').at,
    ),
    text: 'Mail is back',
  });
  expect(result?.why).toContain('No spare node is left');
  expect(result?.frame).toMatchObject({ service: 'online', owner: 'NODE2' });
});

test('the steps of a storyboard are key moments, and the ending replaces the recovery', () => {
  const run = narrateRun(powerCut.execution.run);
  const moments = keyMomentsOf(run, { from: 0, until: run.end });
  expect(moments.at(-1)?.role).toBe('recovery');
  expect(captionsFor('power-off NODE1').slice(0, -1)).toEqual(
    moments.slice(0, -1).map(({ headline }) => headline),
  );
});

test('a takeover decides a run, even if a repair follows', () => {
  const run = cluster().at('0s', 'power-off NODE1').at('1h', 'power-on NODE1').run();
  const takeover = run.occurrences.find(({ kind }) => kind === 'group-taken');
  expect(eventThatDecidedOutcome(narrateRun(run.execution.run))?.eventAt).toBe(takeover?.at);
});

test('the first static diagram of a power cut shows the moment just before detection, with five heartbeats missed', () => {
  const [firstFrame] = storyboardFramesOf(powerCut);
  expect(firstFrame?.frame.heartbeats[0]?.missed).toBe(5);
});

test('a run with one event has a frame for that event and one for the ending', () => {
  expect(captionsFor('pause-node NODE2')).toHaveLength(2);
});

test('with node majority quorum, the static diagram sequence shows the vote count before the takeover', () => {
  const run = cluster({ nodes: 3, quorum: 'node-majority' }).at('0s', 'power-off NODE1').run();
  const [, votes, takeover] = storyboardFramesOf(run);
  expect(votes?.text).toContain('2 of 3 votes');
  expect(takeover?.text).toContain('takes over');
});

test('the last frame of an unresolved outage names the obstacle', () => {
  expect(captionsFor('power-off NODE1', 'power-off NODE2').at(-1)).toContain('powered off');
});

test('a run without events has no storyboard and no transcript', () => {
  const idleRun = cluster().run();
  expect(storyboardFramesOf(idleRun)).toEqual([]);
  expect(transcriptOf(idleRun.execution)).toEqual([]);
});

test('the transcript lists every event except minor details, in order', () => {
  const narrated = powerCut.occurrences.filter(
    (event) => logLevelOf(powerCut.plan, event) !== 'detail',
  );
  expect(transcriptOf(powerCut.execution).map(({ text }) => text)).toEqual(
    narrated.map((event) => sentenceFor(powerCut.plan, event).text),
  );
});

test('a storyboard has at most four frames, in chronological order', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const narrated = narrateRun(run);
      const frames = storyboardOf(narrated);
      expect(frames.length > 0).toBe(narrated.execution.occurrences.length > 0);
      expect(frames.length).toBeLessThanOrEqual(4);
      const instants = frames.map(({ frame }) => frame.at);
      expect(instants).toEqual(instants.toSorted((a, b) => a - b));
      for (const { text } of frames) expectWellFormedText(text);
    }),
    { numRuns: 60 },
  );
});
