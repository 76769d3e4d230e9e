import { expect, test } from 'vitest';
import { hasOwnPage } from '#authoring';
import { createTempContent } from './support/content.ts';

test.each(['content/pages/learn.md', 'public/learn/index.html', 'public/learn.html'])(
  '%s is the owner’s page at /learn/',
  (file) => {
    const content = createTempContent({ [file]: '' });
    expect(hasOwnPage('/learn/', content)).toBe(true);
    expect(hasOwnPage('/compare/', content)).toBe(false);
  },
);
