import { act, render, screen } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { endingOf } from '#stores';
import { announcementsOf } from '#components/simulation/player/status/announcements.ts';
import { EventAnnouncer } from '#components/simulation/player/status/EventAnnouncer.tsx';
import { powerLossHeadline } from '../player/presentation/support/power-loss.ts';
import { createTestSimulation } from './support/test-simulation.ts';

beforeEach(() => void vi.useFakeTimers());

/** Renders an announcer. `announcementAfter` advances the clock and returns the announced text. */
function renderAnnouncer() {
  const simulation = createTestSimulation();
  const { rerender } = render(<EventAnnouncer statements={announcementsOf(simulation)} />);
  const announcementAfter = async (delayMs: number): Promise<string> => {
    await act(() => {
      rerender(<EventAnnouncer statements={announcementsOf(simulation)} />);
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
  expect(await announcementAfter(200)).toContain(`${powerLossHeadline('NODE1')}.`);
});

test('EventAnnouncer announces skipped moments once, after its two-second pause', async () => {
  const { simulation, announcementAfter } = renderAnnouncer();
  simulation.act('power-off NODE1');
  const first = await announcementAfter(200);
  simulation.skipToEnding();
  expect(await announcementAfter(1_500)).toBe(first);
  const [, ...rest] = announcementsOf(simulation);
  expect(rest).toHaveLength(4);
  expect(await announcementAfter(1_000)).toBe(rest.join(' '));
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

test('a step is announced with its explanation, and the ending with the next action and its cost', () => {
  const simulation = createTestSimulation();
  simulation.act('fail array');
  simulation.explainFromStart();
  const { text, why } = simulation.$view.get().frame.narratedEvent ?? {};
  expect(announcementsOf(simulation)).toEqual([`0:00. ${text}. ${why}`]);
  simulation.skipToEnding();
  const { label, cost } = endingOf(simulation.$view.get())?.next ?? {};
  expect(announcementsOf(simulation).at(-1)).toContain(`${label}. ${cost}.`);
});

test.each([
  ['power-off NODE1', true],
  ['fail E', false],
])('the ending of "%s" says that no data was lost: %s', (action, isSaid) => {
  const simulation = createTestSimulation();
  simulation.act(action);
  simulation.skipToEnding();
  expect(announcementsOf(simulation).at(-1)?.includes('No data was lost.')).toBe(isSaid);
});

test('an ending that itself says that no data was lost announces it once', () => {
  const simulation = createTestSimulation('lcr');
  for (const action of ['fail E', 'activate-copy SG1']) {
    simulation.act(action);
    simulation.skipToEnding();
  }
  expect(
    announcementsOf(simulation)
      .at(-1)
      ?.match(/no data was lost/gi),
  ).toHaveLength(1);
});
