// A page advances and rewinds several runs in turn, so runs must not share mutable state.
import { expect, test } from 'vitest';
import { worldAt } from '#model';
import {
  advanceRun,
  nextScheduledTime,
  type RunProgress,
} from '../../../src/model/run/advance-run.ts';
import { startRun } from '../../../src/model/run/execute.ts';
import { cluster, type Script } from '../support/cluster.ts';
import { START } from '../support/scenario.ts';

const scripts: readonly Script[] = [
  cluster().do('0s cut private', '60s mend private'),
  cluster().do('0s power-off NODE1', '100s power-on NODE1'),
  cluster({ nodes: 8, mailboxServers: 2 }).do('0s cut NODE1.public', '5s fail array'),
  cluster({ profile: 'windows-server-2008' }).do('0s hang NODE1', '90s wake NODE1'),
];

/** Advances a run to its next instant. Returns false if there is none. */
function step(progress: RunProgress): boolean {
  const next = nextScheduledTime(progress);
  if (next !== undefined) advanceRun(progress, next, () => undefined);
  return next !== undefined;
}

test('interleaved runs record the same events as separate runs', () => {
  const runs = scripts.map(({ plan, actions }) => startRun({ plan, actions }));
  let hasMoreSteps = true;
  while (hasMoreSteps) hasMoreSteps = runs.map(step).includes(true);
  for (const [index, { events }] of runs.entries())
    expect(events).toEqual(scripts[index]?.run().occurrences);
});

test('rewinding to before RetryPeriodOnFailure was set shows the old value, and does not change the run', () => {
  const script = cluster()
    .do('0s cut public', '20m set network-name.RetryPeriodOnFailure 30m')
    .do('20m set ip-address.RetryPeriodOnFailure 30m', '21m mend public');
  const { execution } = script.run();
  const retried = execution.occurrences.filter(({ kind }) => kind === 'resource-retried');
  expect(retried.length).toBeGreaterThan(0);
  const before = worldAt(execution, START + 19 * 60_000);
  const after = worldAt(execution, START + 25 * 60_000);
  expect(Object.keys(before.properties)).toEqual([]);
  expect(Object.keys(after.properties)).toHaveLength(2);
  expect(script.run().occurrences).toEqual(execution.occurrences);
});
