import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { execute, type SimulationEvent } from '#model';
import { randomRuns } from '../support/random-runs.ts';
import { cluster, formatEventLine } from '../support/cluster.ts';
import { replayOfCauses, reproduces } from '../support/replay.ts';

// These tests execute many runs, so allow extra time on a busy machine.
vi.setConfig({ testTimeout: 300_000 });

test('for common faults, each event is reproduced by replaying only the actions recorded as its causes', () => {
  const faults = [
    ['power-off NODE1'],
    ['power-off NODE2'],
    ['cut private', 'cut public'],
    ['cut NODE1.path-1', 'mend NODE1.path-1'],
    ['fail array', 'repair array'],
    ['move EXMBX', 'power-off NODE2'],
    ['cut public', 'mend public', 'bring-online EXMBX'],
    ['power-off NODE1', 'power-on NODE1', 'power-off NODE2', 'power-on NODE2'],
  ];
  for (const publicRole of ['mixed', 'client'] as const) {
    for (const fault of faults) {
      let script = cluster({ publicRole });
      for (const [index, action] of fault.entries()) script = script.at(`${index * 7}m`, action);
      const { execution } = script.run();
      for (const event of execution.occurrences) {
        const replay = replayOfCauses(execution, event);
        const line = formatEventLine(event, execution.occurrences);
        expect([line, reproduces(replay, event)]).toEqual([line, true]);
      }
    }
  }
});

/**
 * An event's causes do not include actions that only prevented something else. For example, NODE1
 * loses its storage path and would stop 2 s later, but a second fault takes the quorum disk from it
 * first. A replay without the second fault contains the stop, which the original run lacks. Such
 * differences are allowed. A replay that differs without any extra event means that a rule has
 * failed to record a cause.
 */
test('in random runs, replaying only the actions that caused an event reproduces it, except where an omitted action had prevented another event', async () => {
  let total = 0;
  let prevented = 0;
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const execution = execute(run);
      const eventKey = ({ kind, subject, at }: SimulationEvent): string =>
        `${kind} ${subject} ${at}`;
      const originalEvents = new Set(execution.occurrences.map(eventKey));
      const notReproduced = new Set<number>();
      for (const event of execution.occurrences) {
        total += 1;
        const replay = replayOfCauses(execution, event);
        if (reproduces(replay, event)) continue;
        notReproduced.add(event.id);
        if (event.because.some((cause) => notReproduced.has(cause))) continue;
        prevented += 1;
        const line = formatEventLine(event, execution.occurrences);
        const hasExtraEvent = replay.occurrences.some(
          (other) => other.at <= event.at && !originalEvents.has(eventKey(other)),
        );
        expect(hasExtraEvent, `a cause is missing: ${line}`).toBe(true);
      }
    }),
    { numRuns: 300 },
  );
  expect(total).toBeGreaterThan(5_000);
  expect(prevented / total).toBeLessThan(0.002);
});
