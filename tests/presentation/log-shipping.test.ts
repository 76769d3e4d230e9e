import { expect, test } from 'vitest';
import { nameOf, parseDuration } from '#model';
import { describeReplicationDiagram } from '#presentation';
import type { DataLossView, LogFileView, Frame, LogShippingView } from '#presentation';
import { runReplication } from '../model/support/run-replication.ts';
import { frameOfExecution } from './support/frames.ts';

/** Runs a CCR cluster that closes a log every 15 s and needs 20 s to copy one. */
const run = (...lines: readonly string[]) =>
  runReplication(lines, { scenario: 'ccr', from: 0, parameters: { copyDurationPerLog: 20_000 } });

const { execution } = run('4m power-off NODE1', '64m power-on NODE1');
const frameAt = (when: string): Frame => frameOfExecution(execution, parseDuration(when));
const logsIn = ({ copy }: Frame): LogShippingView => copy?.logShipping as LogShippingView;
const dataLossIn = ({ copy }: Frame): DataLossView => copy?.dataLoss as DataLossView;

/** Returns the states of the eight displayed log generations on one node. */
const logStatesOn = (node: 1 | 2, when: string): readonly (LogFileView['state'] | undefined)[] =>
  logsIn(frameAt(when)).generations.map(({ files }) => files[node - 1]?.state);

const sharedLogs = ['safe', 'safe'];
const six = <State>(state: State): readonly State[] => Array.from({ length: 6 }, () => state);

test('the CCR diagram marks uncopied logs as at risk, but does not mark the log still being written as missing', () => {
  expect(logStatesOn(1, '239s')).toEqual([...sharedLogs, ...six('at-risk').slice(1), 'open']);
  expect(logStatesOn(2, '239s')).toEqual([
    ...sharedLogs,
    'copying',
    ...six('missing').slice(2),
    'unclosed',
  ]);
  const atRisk = logsIn(frameAt('239s')).generations.map(({ isAtRisk }) => isAtRisk);
  expect(atRisk).toEqual([false, false, ...six(true)]);
});

test('after a failover with data loss, the lost logs stay on the old server and the new server reuses their log numbers', () => {
  expect(logStatesOn(2, '260s')).toEqual([...sharedLogs, ...six('never-copied')]);
  expect(logStatesOn(1, '30m')).toEqual([...sharedLogs, ...six('lost')]);
  expect(logStatesOn(2, '30m')).toEqual([...sharedLogs, ...six('at-risk')]);
  const { generations } = logsIn(frameAt('30m'));
  expect(generations.map(({ isAtRisk }) => isAtRisk)).toEqual([false, false, ...six(true)]);
  expect(generations.map(({ transfer }) => transfer)).toEqual([null, null, ...six('diverged')]);
  expect(dataLossIn(frameAt('30m'))).toMatchObject({
    caption: 'Result of the failover',
    loss: { editsLost: 6 },
  });
  const frame = frameAt('30m');
  expect(frame.copy && describeReplicationDiagram(frame, frame.copy)).toContain(
    'NODE1 has 6 logs that NODE2 never received, and NODE2 has reused those log numbers.',
  );
});

test('when the previously active server returns, it discards its diverged logs and hosts the passive copy', () => {
  expect(logStatesOn(1, '66m')).toEqual([...sharedLogs, ...six('discarded')]);
  const { activeIndex, lostLogs } = logsIn(frameAt('67m'));
  expect([activeIndex, lostLogs]).toEqual([1, 0]);
  expect(logStatesOn(1, '3h')).not.toContain('lost');
});

test('the predicted data loss matches the actual loss, whenever the power is cut', () => {
  for (let second = 60; second < 180; second += 7) {
    const powerCut = run(`${second}s power-off NODE1`);
    const predicted = dataLossIn(frameOfExecution(powerCut.execution, second * 1_000 - 1));
    const { logsLost, mailSentAgain, editsLost } = powerCut.at('30m');
    expect(predicted).toMatchObject({
      caption: 'If NODE1 failed now',
      loss: { logsLost, mailSentAgain, editsLost },
    });
  }
});

test('the CCR failover caption describes each case: database cannot mount, planned move, passive node unavailable', () => {
  const captionAt = (action: string, when: string): string =>
    dataLossIn(frameOfExecution(run(action).execution, parseDuration(when))).caption;
  expect(captionAt('11m power-off NODE1', '10m')).toBe(
    'NODE2 is too far behind for automatic failover',
  );
  const forced = run('11m power-off NODE1', '20m activate-copy SG1');
  const { mailSentAgain, editsLost } = forced.at('30m');
  expect(dataLossIn(frameOfExecution(forced.execution, parseDuration('19m')))).toMatchObject({
    caption: 'If you forced NODE2 to mount the database now',
    loss: { mailSentAgain, editsLost },
  });
  expect(captionAt('10m move EXMBX NODE2', '11m')).toBe(
    'NODE2 copies the remaining logs: no data loss',
  );
  const damaged = run('9m damage-log SG1', '10m move EXMBX NODE2').execution;
  expect(dataLossIn(frameOfExecution(damaged, parseDuration('11m'))).caption).toBe(
    'NODE2 copies the remaining undamaged logs',
  );
  expect(captionAt('1m power-off NODE2', '2m')).toBe('NODE2 cannot currently take over from NODE1');
});

test('disks with the same letter are named after their servers', () => {
  const { plan } = execution.run;
  expect(nameOf(plan, 'E')).toBe('disk E on NODE1');
  expect(nameOf(plan, 'E-2')).toBe('disk E on NODE2');
});
