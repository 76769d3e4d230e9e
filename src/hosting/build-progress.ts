import type { AstroIntegration, AstroPrerenderer } from 'astro';

/** The step that a build has reached after its content check. */
export type BuildProgress =
  | { readonly step: 'scripts' | 'search' }
  | { readonly step: 'pages'; readonly done: number; readonly total: number };

const report = (progress: BuildProgress): void => void process.send?.(progress);

/** Counts the pages and other files as they are rendered. */
function withCount(prerenderer: AstroPrerenderer): AstroPrerenderer {
  let done = 0;
  let total = 0;
  return {
    ...prerenderer,
    async getStaticPaths() {
      const result = await prerenderer.getStaticPaths();
      total = ('paths' in result ? result.paths : result).length;
      return result;
    },
    render(request, options) {
      report({ step: 'pages', done: done++, total });
      return prerenderer.render(request, options);
    },
  };
}

/** Reports a build's progress to its parent process, if that has opened a channel, as `npm start` does. */
export const buildProgressIntegration: AstroIntegration = {
  name: 'build-progress',
  hooks: {
    'astro:build:start'({ setPrerenderer }) {
      report({ step: 'scripts' });
      if (process.send) setPrerenderer(withCount);
    },
    'astro:build:generated': () => report({ step: 'search' }),
  },
};
