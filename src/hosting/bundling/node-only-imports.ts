import type { VitePlugin } from './vite-plugin.ts';

/** Explains an import of the scenario loader in an island, which would fail only in the browser. */
export const nodeOnlyImportsPlugin: VitePlugin = {
  name: 'node-only-imports',
  enforce: 'pre',
  applyToEnvironment: ({ name }) => name === 'client',
  transform: {
    filter: { id: /\/content\/.*\.[jt]sx?$/ },
    handler(code) {
      const at = code.search(/^import (?!type )[^'"]*['"]pull-the-plug\/scenarios['"]/m);
      if (at === -1) return;
      this.error(
        '"pull-the-plug/scenarios" reads files, so it cannot run in the browser; load the scenario in the article, and pass it to the island as an attribute',
        at,
      );
    },
  },
};
