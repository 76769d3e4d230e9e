import type { Rule } from './source-file.ts';

const MAX_LINES = 450;
/** A snapshot of released declarations, which is never edited. */
const FROZEN_TYPES = 'src/extras/compat/frozen-types.ts';

/** Limits the length of source files, including the Astro and CSS files that oxlint cannot measure. */
export const checkFileLength: Rule = (files) =>
  files
    .filter(({ path }) => /\.(?:tsx?|m?js|astro|css)$/.test(path) && path !== FROZEN_TYPES)
    .flatMap(({ path, text }) => {
      const lines = text.split('\n').length - (text.endsWith('\n') ? 1 : 0);
      if (lines <= MAX_LINES) return [];
      const message = `has ${lines} lines; the limit is ${MAX_LINES}, so split the file by topic`;
      return [{ file: path, line: MAX_LINES + 1, message }];
    });
