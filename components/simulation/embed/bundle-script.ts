import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import postcss from 'postcss';
import { rolldown, type Plugin } from 'rolldown';
import { namedBreakpoints } from '#styles/named-breakpoints.ts';

/** The import suffix that loads a stylesheet as a string, as it does in Astro's own build. */
const INLINE_SUFFIX = '?inline';

const inlineStyles: Plugin = {
  name: 'inline-styles',
  resolveId: (source, importer = '') =>
    source.endsWith(INLINE_SUFFIX) ? join(dirname(importer), source) : null,
  load: (id) => {
    if (!id.endsWith(INLINE_SUFFIX)) return null;
    const file = id.slice(0, -INLINE_SUFFIX.length);
    const styles = readFileSync(file, 'utf8');
    // Browsers silently ignore `@import` in a constructed stylesheet.
    if (styles.includes('@import'))
      throw new Error(`${file}: a stylesheet imported with ?inline cannot contain @import.`);
    const { css } = postcss(namedBreakpoints).process(styles, { from: file });
    return `export default ${JSON.stringify(css)}`;
  },
};

interface EmbedScript {
  readonly code: string;
  /** The hash of the code, for the file's name. */
  readonly hash: string;
}

async function bundle(): Promise<EmbedScript> {
  // The input path is relative to the project root, which is Astro's working directory.
  const build = await rolldown({
    input: 'components/simulation/embed/start.tsx',
    platform: 'browser',
    plugins: [inlineStyles],
  });
  const { output } = await build.generate({ format: 'iife', minify: true });
  await build.close();
  const { code } = output[0];
  return { code, hash: hash('sha256', code).slice(0, 8) };
}

let script: Promise<EmbedScript> | undefined;

/**
 * Returns the script that all embedded pages share. It is a classic script, because a sandboxed iframe
 * has an opaque origin, and most hosts do not send the CORS headers that it needs to load modules.
 */
export function getBundledEmbedScript(): Promise<EmbedScript> {
  return (script ??= bundle());
}
