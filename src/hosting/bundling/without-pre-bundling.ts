import type { VitePlugin } from './vite-plugin.ts';

/** A build starts a dev server only to load the content, so that server needs no packages for a browser. */
export const withoutPreBundlingPlugin: VitePlugin = {
  name: 'without-pre-bundling',
  apply: 'serve',
  configEnvironment: {
    order: 'post',
    handler(_name, { optimizeDeps }) {
      if (optimizeDeps) optimizeDeps.include = [];
    },
  },
};
