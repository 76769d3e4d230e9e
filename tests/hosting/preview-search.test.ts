import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { previewSearchIntegration } from '#hosting';

type Handler = (request: object, response: { end: (body: string) => void }) => void;

const pages = ['a', 'b'].map((slug) => ({
  file: `content/articles/${slug}.mdx`,
  url: `/articles/${slug}/`,
}));

test.each([
  ['content/articles/a.mdx', ['/articles/a/']],
  ['content/articles/.a.mdx.swp', []],
  ['.astro/data-store.json', []],
  ['content/glossary/node.md', ['/', '/articles/a/', '/articles/b/']],
])('after a change to %s, the preview’s search renders %j', async (file, expected) => {
  let rendered: string[] = [];
  vi.stubGlobal('fetch', async ({ pathname }: URL) => {
    rendered.push(pathname);
    return new Response('<main><h1>Title</h1></main>');
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const use = vi.fn<(path: string, handler: Handler) => void>();
  const server = {
    config: { root: '/project' },
    watcher: new EventEmitter(),
    middlewares: { use },
    resolvedUrls: { local: ['http://preview.invalid/'] },
  };
  const { hooks } = previewSearchIntegration(
    () => pages,
    () => ({}),
  );
  await hooks['astro:server:setup']?.({ server } as never);
  const readIndex = () => new Promise<string>((end) => use.mock.calls[0]?.[1]({}, { end }));

  const index = await readIndex();
  rendered = [];
  server.watcher.emit('all', 'change', `/project/${file}`);
  expect(await readIndex()).toBe(index);
  expect(rendered).toEqual(expected);
});
