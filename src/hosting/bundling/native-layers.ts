import type { VitePlugin } from './vite-plugin.ts';

/** These layers also run on the command line, so they use no feature of Vite. */
const NATIVE_LAYERS = /^#(?:model|presentation|availability|widgets|playground|authoring)(?:\/|$)/;

/**
 * Keeps the model and the content loaders out of the bundle that renders the pages. Node has already
 * loaded them for the content check, so the pages reuse their optimised code and their caches.
 * The dev server still reloads these layers when they change.
 */
export const nativeLayersPlugin: VitePlugin = {
  name: 'native-layers',
  apply: 'build',
  enforce: 'pre',
  applyToEnvironment: ({ name }) => name === 'prerender',
  resolveId: {
    filter: { id: NATIVE_LAYERS },
    handler: (id) => ({ id, external: true }),
  },
};
