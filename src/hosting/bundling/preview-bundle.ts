import { join, posix } from 'node:path';
import { build, type OutputChunk } from 'rolldown';
import type { VitePlugin } from './vite-plugin.ts';

const SOURCE_FOLDERS = ['src/helpers/', 'src/model/', 'src/player/presentation/'];
/** Every entry point of these folders. One that is missing would load a second copy of its modules. */
const ENTRY_POINTS = ['#helpers', '#model', '#model/parameters', '#model/schema', '#presentation'];
/** No such folder exists. Source maps are relative to it, so the debugger shows the real paths. */
const BUNDLE_FOLDER = '/@preview-bundle/';

const nameOf = (entryPoint: string): string => entryPoint.slice(1).replaceAll('/', '-');

async function bundleLayers(root: string): Promise<readonly OutputChunk[]> {
  const { output } = await build({
    cwd: root,
    input: Object.fromEntries(ENTRY_POINTS.map((entryPoint) => [nameOf(entryPoint), entryPoint])),
    write: false,
    // A debugger should find every function and constant of the source.
    treeshake: false,
    optimization: { inlineConst: false },
    output: { dir: join(root, BUNDLE_FOLDER), chunkFileNames: 'shared-[name].js', sourcemap: true },
  });
  return output.filter((file) => file.type === 'chunk');
}

/**
 * Serves the model and the presentation layer to the browser as a few files in the dev server.
 * Otherwise each reload would request their 400 modules separately. Vite's `optimizeDeps` is meant
 * for packages, and does not follow edits.
 */
export function previewBundlePlugin(): VitePlugin {
  let bundle: Promise<readonly OutputChunk[]> | undefined;
  return {
    name: 'preview-bundle',
    apply: 'serve',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    resolveId(id, importer, options) {
      // Vite's search for packages reads files from disk, so it needs the real ones.
      if ('scan' in options && options.scan) return undefined;
      if (ENTRY_POINTS.includes(id)) return `${BUNDLE_FOLDER}${nameOf(id)}.js`;
      if (id.startsWith(BUNDLE_FOLDER)) return id;
      const isSharedChunk = importer?.startsWith(BUNDLE_FOLDER) && id.startsWith('./');
      return isSharedChunk ? posix.join(BUNDLE_FOLDER, id) : undefined;
    },
    async load(id) {
      if (!id.startsWith(BUNDLE_FOLDER)) return undefined;
      bundle ??= bundleLayers(this.environment.config.root);
      const chunk = (await bundle).find(({ fileName }) => id === BUNDLE_FOLDER + fileName);
      return chunk && { code: chunk.code, map: chunk.map };
    },
    // Astro then reloads the page, as it does for any module that only the server has loaded.
    watchChange(file) {
      const { environment } = this;
      const isSource = (folder: string): boolean =>
        file.startsWith(posix.join(environment.config.root, folder));
      if (environment.mode !== 'dev' || !SOURCE_FOLDERS.some(isSource)) return;
      bundle = undefined;
      for (const [id, module] of environment.moduleGraph.idToModuleMap)
        if (id.startsWith(BUNDLE_FOLDER)) environment.moduleGraph.invalidateModule(module);
    },
  };
}
