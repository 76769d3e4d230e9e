import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';
const withFileShare: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-file-share-majority',
};

test('periodic checks detect the loss and return of the witness, but miss an outage between two checks', () => {
  const run = cluster(withFileShare).do('0s fail witness', '1m repair witness').run();
  expect(run.all('witness-state-changed').map(({ values }) => values.state)).toEqual([
    'lost',
    'there',
  ]);
  const checkedAt = run.all('witness-state-changed')[0]?.at ?? 0;
  const afterCheck = `${(checkedAt - run.single('witness-failed').at + 100) / 1_000}s`;
  const brief = cluster(withFileShare)
    .at(afterCheck, 'fail witness')
    .at('5s', 'repair witness')
    .run();
  expect(brief.all('witness-state-changed')).toEqual([]);
});

test('a failed file share witness is retried after 15 min, or after an hour on Windows Server 2008 (WitnessRestartInterval)', () => {
  const retryMinutes = {
    'windows-server-2008': 60,
    'windows-server-2016': 15,
    'windows-server-2019': 15,
  };
  for (const profile of Object.keys(retryMinutes) as (keyof typeof retryMinutes)[]) {
    const run = cluster({ ...withFileShare, profile })
      .do('0s fail witness', '5m repair witness')
      .run();
    const [, failed, restored] = run.all('witness-state-changed');
    expect([failed?.values.state, restored?.values.state]).toEqual(['failed', 'there']);
    expect((restored?.at ?? 0) - (failed?.at ?? 0), profile).toBe(retryMinutes[profile] * 60_000);
  }
});
