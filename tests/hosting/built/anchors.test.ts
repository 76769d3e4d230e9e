// Links from other sites rely on every anchor that a release has published.
/** @module-tag content */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fallbackAnchors } from '#components/site/anchors/redirect-anchor.ts';
import { files, pages } from '../support/pages.ts';

/** Maps each page to a space-separated list of anchors. `tools/record-anchors.ts` adds a release. */
const published = JSON.parse(
  readFileSync(new URL('published-anchors.json', import.meta.url), 'utf8'),
) as Record<string, string>;

/** A removed footnote may fall back to the list of sources. */
const MAY_FALL_BACK = /^user-content-fn/;

/** An author may delete content, and its pages and anchors with it. */
const isDeletedContent = (address: string): boolean =>
  /^\/(?:articles|categories|embed|products|series|tags)\//.test(address) &&
  !files.has(`${address}index.html`);

test.each(Object.entries(published).filter(([address]) => !isDeletedContent(address)))(
  'each published anchor of %s leads to exactly one element',
  (address, anchors) => {
    const page = pages.find((candidate) => candidate.address === address);
    const ids = page?.tree.querySelectorAll('[id]').map(({ id }) => `#${id}`) ?? [];
    const broken = anchors.split(' ').filter((name) => {
      const candidates = MAY_FALL_BACK.test(name) ? fallbackAnchors(`#${name}`) : [`#${name}`];
      const target = candidates.find((anchor) => ids.includes(anchor));
      return ids.filter((id) => id === target).length !== 1;
    });
    expect(broken, 'map an article’s removed anchors in content/moved-anchors.yaml').toEqual([]);
  },
);
