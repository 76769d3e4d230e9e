import { realpath } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join, relative, sep } from 'node:path';
import send from 'send';
import { cacheControlHeaderFor, SECURITY_HEADERS } from '#hosting/headers';

/** True if the file is inside the folder after symbolic links are resolved. */
async function isInside(folder: string, path: string): Promise<boolean> {
  const [realFolder, realFile] = await Promise.all([realpath(folder), realpath(path)]);
  return realFile === realFolder || realFile.startsWith(realFolder + sep);
}

/**
 * Handles one request for a static file. Serves index.html for a folder, 404.html with status 404
 * for a missing file, and status 405 for methods other than GET and HEAD.
 */
export async function handleStaticRequest(
  folder: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(405, { Allow: 'GET, HEAD' }).end();
    return;
  }
  const [encodedPath = '', ...query] = (request.url ?? '/').split(/(?=\?)/);
  const sendFile = (path: string, onError: () => void): void => {
    send(request, path, { root: folder, cacheControl: false, etag: false, lastModified: false })
      .on('error', onError)
      .on('headers', (_response: ServerResponse, file: string) => {
        const urlPath = `/${relative(folder, file).split(sep).join('/')}`;
        response.setHeader('Cache-Control', cacheControlHeaderFor(urlPath));
        for (const [name, value] of Object.entries(SECURITY_HEADERS))
          response.setHeader(name, value);
      })
      // Collapse repeated slashes, because a leading "//" would redirect to another site.
      .on('directory', () => {
        const redirectUrl = `/${path.split('/').filter(Boolean).join('/')}/${query.join('')}`;
        response.writeHead(301, { Location: redirectUrl }).end();
      })
      .pipe(response);
  };
  const sendNotFound = (): void => {
    response.statusCode = 404;
    sendFile('/404.html', () => response.end('Not found\n'));
  };
  const isInsideSite = await isInside(folder, join(folder, decodePath(encodedPath))).catch(
    () => false,
  );
  if (isInsideSite) sendFile(encodedPath, sendNotFound);
  else sendNotFound();
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return '\0';
  }
}
