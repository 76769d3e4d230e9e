import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { PassThrough } from 'node:stream';
import { expect } from './test.ts';

const SITE = `http://127.0.0.1:${process.env['SITE_PORT']}`;

/** Serves the site on another port, where one page's HTML arrives only as the test sends it. */
export async function stallPage(path: string) {
  let unsent = await (await fetch(`${SITE}/${path}`)).text();
  const body = new PassThrough();
  const server = createServer(({ url = '' }, response) => {
    if (url === `/${path}`) body.pipe(response.setHeader('content-type', 'text/html'));
    else
      get(SITE + url, (file) =>
        file.pipe(response.writeHead(file.statusCode ?? 502, file.headers)),
      );
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    html: unsent,
    /** Sends the HTML up to the end of the next occurrence of `text`. */
    sendThrough(text: string): void {
      expect(unsent.includes(text), `the rest of the page has ${text}`).toBe(true);
      const end = unsent.indexOf(text) + text.length;
      body.write(unsent.slice(0, end));
      unsent = unsent.slice(end);
      if (unsent.trim() === '') body.end();
    },
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

export type StalledPage = Awaited<ReturnType<typeof stallPage>>;
