import { act, render, screen } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EventAnnouncer, announcementOf } from '#components/simulation/player/EventAnnouncer.tsx';
import { createTestSimulation } from './support/test-simulation.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Renders an announcer. `announcementAfter` advances the clock and returns the announced text. */
function renderAnnouncer() {
  const simulation = createTestSimulation();
  const { rerender } = render(<EventAnnouncer text={announcementOf(simulation)} />);
  const announcementAfter = async (delayMs: number): Promise<string> => {
    await act(() => {
      rerender(<EventAnnouncer text={announcementOf(simulation)} />);
    });
    await act(() => {
      vi.advanceTimersByTime(delayMs);
    });
    return screen.getAllByRole('status').at(-1)?.textContent ?? '';
  };
  return { simulation, announcementAfter };
}

test('EventAnnouncer stays silent until the first action, then announces it promptly', async () => {
  const { simulation, announcementAfter } = renderAnnouncer();
  expect(await announcementAfter(5_000)).toBe('');
  simulation.act('power-off NODE1');
  expect(await announcementAfter(200)).toContain('You power off NODE1.');
});

test('EventAnnouncer announces only the latest event after its two-second pause', async () => {
  const { simulation, announcementAfter } = renderAnnouncer();
  simulation.act('power-off NODE1');
  const first = await announcementAfter(200);
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(await announcementAfter(1_500)).toBe(first);
  const last = await announcementAfter(1_000);
  expect(last).toContain('clients have reconnected.');
  // The announcement has four sentences: the time, the event and a two-sentence explanation.
  expect(last.split('. ')).toHaveLength(4);
});

test('EventAnnouncer tells screen readers why an action was refused', async () => {
  const { simulation, announcementAfter } = renderAnnouncer();
  simulation.act('mend private');
  expect(await announcementAfter(200)).toMatch(/is already running\.$/);
});

test('EventAnnouncer clears its text when the reader seeks back to the start', async () => {
  const { simulation, announcementAfter } = renderAnnouncer();
  simulation.act('power-off NODE1');
  expect(await announcementAfter(200)).not.toBe('');
  simulation.seek(0);
  expect(await announcementAfter(5_000)).toBe('');
});

test('playback announces only headlines, and a pause adds the explanation and the action to take', () => {
  const simulation = createTestSimulation();
  simulation.act('fail array');
  const { text, why } = simulation.$view.get().frame.moment ?? {};
  simulation.play();
  expect(announcementOf(simulation)).toBe(`0:00. ${text}.`);
  simulation.pause();
  expect(announcementOf(simulation)).toBe(`0:00. ${text}. ${why}`);
  simulation.seek(Number.MAX_SAFE_INTEGER);
  // The model repairs hardware at once, so the time must not read as that of the repair.
  expect(announcementOf(simulation)).toMatch(/repair the storage array\..+35 s after the repair/);
});

test('the end of a quiz run announces the guess, the answer and the explanation', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.pinGuess({ choice: '5 s', correctAnswer: '45 s', explanation: 'The reason.' });
  expect(announcementOf(simulation)).not.toContain('45 s');
  simulation.seek(Number.MAX_SAFE_INTEGER);
  expect(announcementOf(simulation)).toMatch(/5 s.+45 s.+The reason\./);
});
