import type { AstroIntegration } from 'astro';
import type { VitePlugin } from './vite-plugin.ts';

const plugin: VitePlugin = {
  name: 'without-pre-bundling',
  // Other plugins add their packages while the configuration is being resolved.
  configResolved({ environments }) {
    for (const { optimizeDeps } of Object.values(environments)) optimizeDeps.include = [];
  },
};

/** A build starts a dev server only to load the content, so that server needs no packages for a browser. */
export const withoutPreBundling: AstroIntegration = {
  name: 'without-pre-bundling',
  hooks: {
    'astro:config:setup'({ command, updateConfig }) {
      if (command !== 'dev') updateConfig({ vite: { plugins: [plugin] } });
    },
  },
};
