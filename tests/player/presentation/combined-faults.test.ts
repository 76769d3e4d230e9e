// Tests that messages and diagrams stay true when an action meets an unusual state.
import { describe, expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { narrateRun, type Frame } from '#presentation';
import { runScenario } from '../../model/support/run-scenario.ts';

function frameAfter(id: string, lines: readonly string[], seconds: number): Frame {
  const plan = planOf(loadBuiltInScenario(id));
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: lines }) });
  return run.frameAt(plan.scenario.start + seconds * 1_000);
}

describe('hardware', () => {
  test.each([
    ['two-of-each', 'fail array', 'the disk array is unavailable'],
    ['two-of-each', 'hang NODE1', 'After it unfreezes, it will use its other storage path'],
    ['scc-two-nodes', 'hang NODE1', 'After it unfreezes, it will still be disconnected'],
  ])('explains a lost storage path in %s after "%s"', (id, fault, expected) => {
    const { messages } = runScenario(id, [`0s ${fault}`, '1s cut NODE1.path-1']);
    expect(messages('path-cut')[0]?.why).toContain(expected);
  });

  test('a frozen server does not keep running when its cable is disconnected', () => {
    const { messages } = runScenario('one-server', ['0s hang SERVER1', '1s cut SERVER1.public']);
    expect(messages('cable-cut')[0]?.why).toContain('SERVER1 is frozen.');
  });

  test('a disk that fails while it is filling is described as failed', () => {
    const { storage } = frameAfter('one-server', ['0s fill L 160kB', '1s fail L'], 3);
    expect(storage.caption).toEqual(['Disk L:', 'failed']);
  });
});

describe('CCR', () => {
  test('the diagram gives no data loss for a takeover by a copy whose disk has failed', () => {
    const { copy } = frameAfter('ccr', ['0s fail E-2', '1m power-off NODE1'], 62);
    expect(copy).toMatchObject({
      dataLoss: { caption: 'NODE2 cannot currently use its copy', loss: null },
    });
  });

  test('a mount that fails because the copy is not activated does not blame a disk', () => {
    const lines = ['0s suspend-copy SG1', '20m power-off NODE1', '30m bring-online EXMBX'];
    const [failure] = runScenario('ccr', lines).messages('resource-failed');
    expect(failure?.why).toContain('has not been activated');
  });
});

describe('availability groups', () => {
  const replicasAfter = (lines: readonly string[], seconds: number) =>
    frameAfter('ag-three-replicas', lines, seconds).replicas;
  const sessionDialAfter = (lines: readonly string[], seconds: number) =>
    replicasAfter(lines, seconds)?.timeouts.find(({ id }) => id === 'session');

  test.each([
    [['0s suspend-copy SQL2.sql']],
    [['0s suspend-copy SQL2.sql', '15s resume-copy SQL2.sql']],
    [['0s hang SQL2.sql', '1s suspend-copy SQL2.sql']],
  ])('no session timeout runs or expires after %j', (lines) => {
    expect(sessionDialAfter(lines, 15)).toMatchObject({ remainingFraction: 1 });
  });

  test('the session timeout does not apply while the group is offline', () => {
    expect(sessionDialAfter(['0s take-offline AG1'], 30)?.statusText).toBe('does not apply');
  });

  test('a replica whose server is booting is labelled as starting', () => {
    expect(replicasAfter(['0s restart SQL2'], 60)?.replicas[1]?.statusText).toBe('starting');
  });

  test('suspending a replica ends only the waiting and automatic failover that it had', () => {
    const lines = ['0s suspend-copy SQL2.sql', '1s suspend-copy SQL3.sql'];
    const [synchronous, asynchronous] = runScenario('ag-three-replicas', lines).messages(
      'replica-suspended',
    );
    expect(synchronous?.why).toMatch(/no longer waits.*Automatic failover/);
    expect(asynchronous?.why).not.toMatch(/no longer/);
  });
});
