import { expect, test } from 'vitest';
import { createPlayback, playbackSpeedAtTime } from '#stores';
import { captionReadingTimeMs } from '#presentation';
import { FakeFrameScheduler } from './support/fake-frame-scheduler.ts';
import { createTestSimulation } from './support/simulation.ts';

/** Creates a playback that records each elapsed time and stops once they total `most`. */
function createRecordingPlayback(most = Number.POSITIVE_INFINITY) {
  const frames = new FakeFrameScheduler();
  const told: number[] = [];
  const playback = createPlayback((passed) => {
    told.push(passed);
    return told.reduce((sum, time) => sum + time, 0) < most;
  }, frames);
  return { frames, told, playback };
}

test('playback requests no frame before play is called', () => {
  const { frames, playback } = createRecordingPlayback();
  expect(frames.asked).toBe(0);
  expect(playback.$playing.get()).toBe(false);
});

test('playback reports the time elapsed between frames', () => {
  const { frames, told, playback } = createRecordingPlayback();
  playback.play();
  frames.paint(16);
  frames.paint(20);
  frames.paint(35);
  expect(told).toEqual([0, 20, 35]);
});

test('playback caps the elapsed time after the page was hidden', () => {
  const { frames, told, playback } = createRecordingPlayback();
  playback.play();
  frames.paint(16);
  frames.paint(3_600_000);
  expect(told.at(-1)).toBe(500);
});

test('playback ignores the time spent paused', () => {
  const { frames, told, playback } = createRecordingPlayback();
  playback.play();
  frames.paint(16);
  playback.pause();
  expect(frames.awaited).toBe(false);
  playback.play();
  frames.paint(400);
  expect(told).toEqual([0, 0]);
});

test('playback stops requesting frames at the end', () => {
  const { frames, playback } = createRecordingPlayback(1_000);
  playback.play();
  frames.paintOut();
  const { asked } = frames;
  frames.paint(50);
  expect(playback.$playing.get()).toBe(false);
  expect(frames.asked).toBe(asked);
});

test('calling play twice requests only one frame', () => {
  const { frames, playback } = createRecordingPlayback();
  playback.play();
  playback.play();
  expect(frames.asked).toBe(1);
});

test('playbackSpeedAt allows time to read each caption, unless a fixed speed is selected', () => {
  const { $view, act } = createTestSimulation();
  act('power-off NODE1');
  const { narratedRun } = $view.get();
  const { moments } = narratedRun.chronicle;
  for (const [index, moment] of moments.slice(1, -1).entries()) {
    const lasts = (moments[index + 2]?.at ?? 0) - moment.at;
    const shown = lasts / playbackSpeedAtTime('reading', narratedRun, moment.at);
    expect(shown).toBeLessThanOrEqual(captionReadingTimeMs(moment) + 1);
    expect(shown).toBeGreaterThanOrEqual(Math.min(lasts, captionReadingTimeMs(moment)) - 1);
  }
  expect(playbackSpeedAtTime(30, narratedRun, moments[1]?.at ?? 0)).toBe(30);
});
