import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { slug } from 'github-slugger';
import { expect, test } from 'vitest';

const manuals = globSync([
  'README.md',
  'CONTRIBUTING.md',
  'docs/**/*.md',
  'src/pages/authors/*.mdx',
]);

const SOURCE_PATH = /(?<![\w/.-])(?:src|components|tests|tools)\/[\w./-]*[\w/]/g;
const RELATIVE_LINK = /(?<=\]\()(?![a-z]+:|\/)[^)#\s]+/g;
/** A placeholder such as NAME, or a file that a tutorial tells its reader to create. */
const EXAMPLE = /\b[A-Z]{4,}\b|\/(?:fan|mine)\b/;

test.each(manuals)('every source path in %s exists', (file) => {
  const paths = readFileSync(file, 'utf8').match(SOURCE_PATH) ?? [];
  expect(paths.filter((path) => !EXAMPLE.test(path) && !existsSync(path))).toEqual([]);
});

test.each(globSync(['*.md', 'docs/**/*.md']))('every relative link in %s has a target', (file) => {
  const prose = readFileSync(file, 'utf8').replaceAll(/(`+).*?\1/gs, '');
  const targets = (prose.match(RELATIVE_LINK) ?? []).map((link) => join(dirname(file), link));
  // An author may delete any content.
  expect(targets.filter((path) => !path.startsWith('content') && !existsSync(path))).toEqual([]);
});

test.each(globSync(['*.md', 'docs/**/*.md']))('every link in %s to a heading finds it', (file) => {
  const links = readFileSync(file, 'utf8').matchAll(/\]\(([\w./-]+\.md)?#([^)]+)\)/g);
  const broken = [...links].filter(([, path, anchor = '']) => {
    const target = readFileSync(path ? join(dirname(file), path) : file, 'utf8');
    return !target.match(/(?<=^#+ ).*/gm)?.some((heading) => slug(heading) === anchor);
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});
