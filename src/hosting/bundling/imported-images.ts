import type { VitePlugin } from './vite-plugin.ts';

/**
 * Makes an image that a browser script imports load under any base path. Astro gives it a URL such
 * as `/assets/a.png`, and the scripts are in that same folder.
 */
export const importedImagesPlugin: VitePlugin = {
  name: 'imported-images',
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'client',
  transform: {
    filter: { id: /\.(?:avif|gif|jpe?g|png|svg|tiff?|webp)$/i, code: /^export default \{/ },
    handler: (code) => ({
      code: `${code.replace('export default', 'const image =')};
export default { ...image, src: new URL(image.src.split('/').pop(), import.meta.url).href };`,
      map: null,
    }),
  },
};
