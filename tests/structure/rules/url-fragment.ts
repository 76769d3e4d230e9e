import { lineAt, type Rule } from './source-file.ts';

const FRAGMENT_MODULE = 'components/browser/url-fragment.ts';

/** Reports components that read the URL fragment, or listen for changes to it, themselves. */
export const checkFragmentAccess: Rule = (files) =>
  files
    .filter(({ path }) => path.startsWith('components/') && path !== FRAGMENT_MODULE)
    .flatMap(({ path, text }) =>
      [...text.matchAll(/\blocation\.hash\b|'hashchange'/g)].map((match) => ({
        file: path,
        line: lineAt(text, match.index),
        message: `use ${FRAGMENT_MODULE} instead of ${match[0]}`,
      })),
    );
