import { expect, test } from 'vitest';
import { timeoutReportsAt, worldAt } from '#model';
import { runAvailabilityGroup } from '../support/run-availability-group.ts';

test.each([20, 30])(
  'the heartbeat timeout expires when the cluster declares the node down, with SameSubnetThreshold %i',
  (threshold) => {
    const { execution } = runAvailabilityGroup(
      [`0s set SameSubnetThreshold ${threshold}`, '1m power-off SQL1'],
      { scenario: 'ag-two-replicas' },
    );
    const downAt = execution.occurrences.find(({ kind }) => kind === 'node-declared-down')?.at ?? 0;
    const reports = timeoutReportsAt(
      execution.run.plan,
      worldAt(execution, downAt - 1),
      downAt - 1,
      'SQL1',
    );
    expect(reports.find(({ id }) => id === 'heartbeat')).toMatchObject({
      duration: (threshold + 1) * 1_000,
      remaining: 1,
    });
  },
);
