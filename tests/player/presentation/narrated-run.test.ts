import { expect, test } from 'vitest';
import { parseAction, type Run } from '#model';
import { narrateRun } from '#presentation';
import { clusterPlan, START } from '../../model/support/scenario.ts';

const plan = clusterPlan();

function runWithAction(text: string, at = START + 1): Run {
  return { plan, actions: [{ at, action: parseAction(plan, text) }] };
}

test('narrateRun caches the four most recently used runs of a scenario', () => {
  const powerCut = narrateRun(runWithAction('power-off NODE1'));
  const others = [1, 2, 3].map((second) => runWithAction('cut private', START + second * 1_000));
  others.forEach(narrateRun);
  expect(narrateRun(runWithAction('power-off NODE1'))).toBe(powerCut);
  for (const run of [...others, runWithAction('hang NODE1')]) narrateRun(run);
  expect(narrateRun(runWithAction('power-off NODE1'))).not.toBe(powerCut);
});

test('extendedTo extends the timeline of an ongoing outage to the requested playback time', () => {
  const { actions } = runWithAction('power-off NODE2');
  const narrated = narrateRun({
    plan,
    actions: [...runWithAction('power-off NODE1').actions, ...actions],
  });
  const aDayLater = narrated.end + 86_400_000;
  expect(narrated).toMatchObject({ isRestored: false, staysDown: true });
  const watched = narrated.extendedTo(aDayLater);
  expect(watched.end).toBe(aDayLater);
  expect(watched.timeline.service.at(-1)).toMatchObject({ value: 'down', to: aDayLater });
  expect(watched.extendedTo(narrated.end)).toBe(watched);
});
