import { join } from 'node:path';
import { addChecks } from '../support/add-checks.ts';
import { useWideFont } from '../support/diagram-labels.ts';
import { PlayerDriver } from '../support/player.ts';
import { stepsOf } from '../support/scripted-steps.ts';
import { expect, test } from '../support/test.ts';
import type * as checks from './in-page/diagram-steps.ts';

declare global {
  interface Window {
    steps: typeof checks;
  }
}

test.use({ reducedMotion: 'reduce' });

/** A diagram has least room at 320 px, and at 600 px, where it only just takes its wide form. */
const WIDTHS = process.env['DEEP'] ? [320, 390, 600, 820, 1440] : [320, 600];
/** The height that a phone's player has for a diagram. */
const PHONE_HEIGHT = 388;
const WIDE_AREAS = [
  [590, 300],
  [760, 480],
];
/** In a narrow area, only the sites layout may wrap and scroll. */
const ALL_AREAS = [...WIDE_AREAS, [430, 300], [430, 400]];

interface Checks {
  /** Checks the labels at every width. A `tall` diagram may scroll on a phone. */
  readonly labels?: 'low' | 'tall';
  readonly areas?: number[][];
  /** Checks the colours. This is the label of a fault that the runs must reach. */
  readonly fault?: string;
}

const SCENARIOS: Readonly<Record<string, Checks>> = {
  'one-server': { labels: 'low', areas: ALL_AREAS, fault: 'failed' },
  lcr: { labels: 'low', areas: ALL_AREAS, fault: 'cable disconnected' },
  ccr: { labels: 'low', areas: ALL_AREAS, fault: 'No power' },
  scr: { labels: 'low', areas: ALL_AREAS, fault: 'deletion' },
  'scr-site-lost': { labels: 'low' },
  'scc-two-nodes': { labels: 'low', areas: ALL_AREAS },
  'scc-storage': { fault: 'cut off' },
  'two-of-each': { labels: 'low', areas: ALL_AREAS, fault: 'failed' },
  'three-nodes': { labels: 'tall' },
  'two-sites': { labels: 'low', areas: WIDE_AREAS, fault: 'missed' },
  'share-back-unnoticed': { labels: 'tall' },
  'ag-three-replicas': { labels: 'low', fault: 'frozen,Primary' },
  dag: { labels: 'low', areas: WIDE_AREAS, fault: 'disk failed' },
  'dag-late': { labels: 'tall' },
  'dag-two-sites': { labels: 'tall', areas: WIDE_AREAS },
  'patch-night': { areas: WIDE_AREAS },
  'starting-again': { areas: WIDE_AREAS },
};

/** These repeat the layout of another scenario. */
const REPEATS = [
  'one-server',
  'scr-site-lost',
  'scc-two-nodes',
  'scc-storage',
  'three-nodes',
  'dag-late',
  'patch-night',
  'starting-again',
];

for (const [scenario, { labels, areas, fault }] of Object.entries(SCENARIOS))
  test(`The ${scenario} diagram is legible at every key step @desktop ${REPEATS.includes(scenario) ? '@deep' : ''}`, async ({
    page,
  }) => {
    await addChecks(page, 'steps', join(import.meta.dirname, 'in-page/diagram-steps.ts'));
    await page.goto(`embed/${scenario}/`);
    const player = new PlayerDriver(page, scenario);
    await player.ready();
    const steps = await page.evaluate((all) => window.steps.distinct(all), stepsOf(scenario));
    expect(steps.length).toBeGreaterThan(1);

    if (fault)
      await test.step('it has 4.5:1 contrast, and the same colours in and out of focus', async () => {
        const focus = await page.evaluate((all) => window.steps.measureFocus(all), steps);
        expect(focus.flatMap(({ changes }) => changes)).toEqual([]);
        expect(Math.max(...focus.map(({ highlights }) => highlights))).toBe(1);
        for (const colorScheme of ['dark', 'light'] as const) {
          await page.emulateMedia({ colorScheme });
          const texts = await page.evaluate((all) => window.steps.measureContrast(all), steps);
          expect(texts.map(({ text }) => text).join()).toContain(fault);
          expect(
            texts.filter(({ ratio }) => ratio < 4.5),
            colorScheme,
          ).toEqual([]);
        }
      });

    if (areas)
      await test.step('it fits an area of any height from 300 px', async () =>
        expect(
          await page.evaluate((input) => window.steps.problemsInAreas(input), { steps, areas }),
        ).toEqual([]));

    if (labels)
      await test.step('it keeps its height, and has no clipped or overlapping labels', async () => {
        await useWideFont(player.diagram);
        for (const width of WIDTHS) {
          await page.setViewportSize({ width, height: 900 });
          const results = await page.evaluate((all) => window.steps.measureLabels(all), steps);
          expect(
            results.flatMap(({ problems }) => problems),
            `at ${width} px`,
          ).toEqual([]);
          expect([...new Set(results.map(({ height }) => height))], `at ${width} px`).toHaveLength(
            1,
          );
        }
        for (const width of labels === 'low' ? [360, 390] : []) {
          await page.setViewportSize({ width, height: 900 });
          const height = await player.diagram.evaluate(({ clientHeight }) => clientHeight);
          expect(height, `height at ${width} px`).toBeLessThanOrEqual(PHONE_HEIGHT);
        }
      });
  });
