import { expect, onTestFinished, test, vi } from 'vitest';
import { createSimulation } from '#stores';
import { createTestSimulation } from './support/simulation.ts';

function playing(scenario: string) {
  const simulation = createTestSimulation(scenario);
  simulation.normalOperation.begin();
  simulation.normalOperation.play();
  return simulation;
}

test.each(['lcr', 'ccr'])('%s ships and replays two logs, and then stops', (scenario) => {
  const { $view, frames, normalOperation } = playing(scenario);
  const replayed = new Set<number>();
  $view.listen(({ frame }) => {
    const transit = frame.copy?.logShipping.transit;
    if (transit?.stage === 'replay') replayed.add(transit.log);
  });
  frames.paintUntilIdle();
  expect(replayed.size).toBe(2);
  expect($view.get().frame.copy?.logShipping.transit).toBeNull();
  normalOperation.play();
  expect(frames.hasPendingRequest).toBe(false);
});

test('an action applies to the visible frame, and ends normal operation', () => {
  const { $view, frames, normalOperation, act, plan } = playing('lcr');
  frames.paint(0);
  frames.paint(400);
  const { cursor } = $view.get();
  expect(cursor).toBeGreaterThan(plan.scenario.start);
  act('fail L');
  expect($view.get().narratedRun.firstActionAt).toBe(cursor + 1);
  normalOperation.play();
  expect(frames.hasPendingRequest).toBe(false);
});

test.each(['scc-two-nodes', 'lcr-night'])(
  '%s has no logs to ship, and does not play',
  (scenario) => {
    expect(playing(scenario).frames.hasPendingRequest).toBe(false);
  },
);

test('finished normal operation stays on its frame until the text begins it again', () => {
  const { frames, normalOperation } = playing('lcr');
  normalOperation.finish();
  normalOperation.play();
  expect(frames.hasPendingRequest).toBe(false);
  normalOperation.begin();
  normalOperation.play();
  expect(frames.hasPendingRequest).toBe(true);
});

test.each([
  { mail: 'visible', share: 0.5 },
  { mail: 'hidden', share: 0.25 },
])(
  'with $mail mail, under $share of the frames are requested, but a log moves in small steps',
  ({ mail, share }) => {
    const frameMs = 16;
    vi.useFakeTimers({ now: 0 });
    vi.stubGlobal('requestAnimationFrame', (callback: (now: number) => void) =>
      setTimeout(() => callback(Date.now()), frameMs - (Date.now() % frameMs)),
    );
    vi.stubGlobal('cancelAnimationFrame', clearTimeout);
    onTestFinished(() => {
      vi.unstubAllGlobals();
      vi.useRealTimers();
    });
    const { $view, normalOperation } = createSimulation(createTestSimulation('lcr').plan.scenario);
    normalOperation.skipMailWhile(() => mail === 'hidden');
    const positions: number[] = [];
    $view.listen(({ frame }) => {
      const transit = frame.copy?.logShipping.transit;
      positions.push(transit?.stage === 'copy' ? transit.progress : Number.NaN);
    });
    normalOperation.begin();
    normalOperation.play();
    vi.runAllTimers();
    const frameCount = Date.now() / frameMs;
    expect(positions.length).toBeLessThan(frameCount * share);
    const starts = positions.filter((at, index) => at >= 0 && Number.isNaN(positions[index - 1]));
    expect(starts.map((at) => at < 0.06)).toEqual([true, true]);
    const steps = positions
      .map((at, index) => at - (positions[index - 1] ?? at))
      .filter(Number.isFinite);
    expect(steps.length).toBeGreaterThan(50);
    expect(Math.max(...steps)).toBeLessThan(0.03);
  },
);
