import { join } from 'node:path';
import { addChecks } from '../support/add-checks.ts';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';
import { PINNED_PHONE } from '../support/windows.ts';
import type * as checks from './in-page/subject.ts';
import { slugOfGroup, SUBJECT_CASES } from './subject-cases/articles.ts';

declare global {
  interface Window {
    subject: typeof checks;
  }
}

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const WINDOWS = [
  { tag: '@desktop', size: { width: 1280, height: 720 }, maxNodes: 8 },
  { tag: '@phone', size: PINNED_PHONE, maxNodes: 4 },
];

for (const [group, cases] of Object.entries(SUBJECT_CASES))
  for (const { tag, size, maxNodes } of WINDOWS)
    test(`Clusters in ${group} show the focused part and the failed part ${tag}`, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      await addChecks(page, 'subject', join(import.meta.dirname, 'in-page/subject.ts'));
      await page.goto(fixture(slugOfGroup(group)));
      const fitting = cases.filter(({ nodeCount }) => nodeCount <= maxNodes);
      expect(await page.evaluate((all) => window.subject.readCases(all), fitting)).toEqual([]);
    });
