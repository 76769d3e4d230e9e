import { render } from '@testing-library/preact';
import { assert, expect, test } from 'vitest';
import { endingOf, type SimulationStore } from '#stores';
import { Timeline } from '#components/simulation/player/timeline/Timeline.tsx';
import { describeMomentTime, markersOf } from '#components/simulation/player/timeline/markers.ts';
import { timelineLayoutOf } from '#components/simulation/player/timeline/timeline-layout.ts';
import { createTestSimulation } from './support/test-simulation.ts';

/** Fails LCR's log disk, and then activates the copy, replaces the disk and reseeds. */
function afterThreeRepairs(): SimulationStore {
  const simulation = createTestSimulation('lcr');
  simulation.act('fail L');
  simulation.skipToEnding();
  for (let press = 0; press < 3; press += 1) {
    const next = endingOf(simulation.$view.get())?.next;
    assert(next);
    simulation.takeStep(next);
    simulation.skipToEnding();
  }
  return simulation;
}

function renderTimeline(simulation: SimulationStore, isFollowing = false): Element {
  const view = simulation.$view.get();
  const { episode } = view;
  assert(episode);
  return render(
    <Timeline
      simulation={simulation}
      view={view}
      episode={episode}
      isFollowing={isFollowing}
      detail="parts"
      hasLabels
    />,
  ).container;
}

test('moments that show the same time share one marker', () => {
  const { episode } = afterThreeRepairs().$view.get();
  assert(episode);
  const times = new Set(episode.moments.map((moment) => describeMomentTime(moment, episode)));
  expect(times.size).toBeLessThan(episode.moments.length);
  expect(markersOf(episode).map((marker) => describeMomentTime(marker, episode))).toEqual([
    ...times,
  ]);
});

test('the fault, the repair, the return of service and the loss are labelled first, and then the latest', () => {
  const { episode } = afterThreeRepairs().$view.get();
  assert(episode);
  expect(markersOf(episode, 2).map(({ role }) => role)).toEqual(['fault', 'action']);
  expect(markersOf(episode, 3).map(({ role }) => role)).toEqual(['fault', 'action', 'recovery']);
  expect(markersOf(episode, 4).map(({ role }) => role)).toContain('loss');
  expect(markersOf(episode, 5).at(-1)?.id).toBe(episode.moments.at(-1)?.id);
});

test.each([
  ['two-sites', 'lose-the-first-site'],
  ['dag-two-sites', 'power-before-line'],
  ['log-disk-fills', 'make-room'],
  ['all-faults-scr', 'network-cable-otherwise'],
])('%s, %s: a repair and a recovery with the same time each have a label', (scenario, script) => {
  const simulation = createTestSimulation(scenario);
  simulation.playScriptedRun(script);
  const { narratedRun: run, episode } = simulation.$view.get();
  assert(episode);
  const { markers, markerPositions } = timelineLayoutOf({
    run,
    original: null,
    episode,
    end: episode.until,
    hasLabels: true,
    widthPx: 400,
    remPx: 16,
  });
  expect(markers.map(({ role }) => role)).toEqual(['fault', 'action', 'recovery']);
  expect((markerPositions[2] ?? 0) - (markerPositions[1] ?? 0)).toBeGreaterThan(30);
});

test('following the text shows only the labels reached so far, and none is current', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const { cursor } = simulation.$view.get();
  simulation.skipToEnding();
  simulation.seek(cursor + 10_000);
  const timeline = renderTimeline(simulation, true);
  expect(timeline.querySelectorAll('[data-reached="true"]')).toHaveLength(2);
  expect(timeline.querySelector('[aria-current]')).toBeNull();
});

test.each(['scc-two-nodes', 'ccr'])('in %s, following the text labels every marker', (scenario) => {
  const simulation = createTestSimulation(scenario);
  simulation.act('power-off NODE1');
  simulation.skipToEnding();
  const timeline = renderTimeline(simulation, true);
  const { length } = timeline.querySelectorAll('.moment-marker');
  expect(length).toBeGreaterThan(2);
  expect(timeline.querySelectorAll('[data-reached="true"]')).toHaveLength(length);
});

test('the copy queue is charted for a suspension, but not for a reseed', () => {
  const simulation = afterThreeRepairs();
  expect(renderTimeline(simulation).querySelector('.queue-line')).toBeNull();
  simulation.playScriptedRun('suspend-and-resume');
  expect(renderTimeline(simulation).querySelector('.queue-line')).not.toBeNull();
});

test('the first label is the action from which the downtime counts, and not the set-up', () => {
  const simulation = createTestSimulation('starting-forced');
  simulation.playScriptedRun('forced');
  const { narratedRun, episode } = simulation.$view.get();
  assert(episode);
  const outage = narratedRun.timeline.service.find(({ value }) => value !== 'online');
  expect(markersOf(episode, 2)[0]?.eventAt).toBe(outage?.from);
});

test.each([
  [60_000, undefined],
  [259_200_000, '3 days'],
])('%i ms after the last marker, the playback position has the label %s', (elapsed, label) => {
  const simulation = createTestSimulation('lcr');
  simulation.act('suspend-copy SG1\nfill L 33GB');
  simulation.seek(simulation.$view.get().cursor + elapsed);
  expect(renderTimeline(simulation, true).querySelector('.position-time')?.textContent).toBe(label);
});
