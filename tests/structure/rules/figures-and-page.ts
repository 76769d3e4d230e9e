import { importsOf } from './imports.ts';
import type { Rule } from './source-file.ts';

/** The lowest folders of `components`. Each may import only those before it. */
const BASE_FOLDERS = ['browser', 'article', 'shared'];
const FIGURE_FOLDERS = ['shared', 'simulation', 'widgets', 'extras'];
const PAGE_INTERFACE = 'components/article/index.ts';

const folderOf = (path: string): string | undefined => /^components\/([^/]+)\//.exec(path)?.[1];

function importProblem(path: string, target: string): string | undefined {
  const from = folderOf(path);
  const to = folderOf(target);
  if (!from || !to || from === to) return undefined;
  const allowed = BASE_FOLDERS.slice(0, BASE_FOLDERS.indexOf(from));
  if (BASE_FOLDERS.includes(from) && !allowed.includes(to))
    return `components/${from} must not import components/${to}; it may import ${allowed.join(', ') || 'no other components'}`;
  const isInternal = to === 'article' && target !== PAGE_INTERFACE && !target.endsWith('.css');
  return FIGURE_FOLDERS.includes(from) && isInternal
    ? `${target} is internal to the page; import ${PAGE_INTERFACE}`
    : undefined;
}

/** Checks that the page imports no figure, and that figures use only the page's interface. */
export const checkFiguresAndPage: Rule = (files) =>
  files.flatMap((file) =>
    importsOf(file).flatMap(({ target, line }) => {
      const message = target && importProblem(file.path, target);
      return message ? [{ file: file.path, line, message }] : [];
    }),
  );
