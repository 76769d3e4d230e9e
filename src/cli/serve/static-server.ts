import { once } from 'node:events';
import { createServer } from 'node:http';
import { handleStaticRequest } from './request-handler.ts';

export interface ListenOptions {
  readonly folder: string;
  readonly host: string;
  /** The first port to try. */
  readonly port: number;
  /** The number of consecutive ports to try. */
  readonly attempts: number;
}

/**
 * Serves a folder of static files.
 * @returns the site's URL, such as `http://127.0.0.1:4321/`
 * @throws if none of the ports is free or the host is not an address of this machine
 */
export async function startStaticServer(options: ListenOptions): Promise<string> {
  const { folder, host, port, attempts } = options;
  const server = createServer(
    (request, response) => void handleStaticRequest(folder, request, response),
  );
  try {
    await once(server.listen(port, host), 'listening');
    return `http://${host.includes(':') ? `[${host}]` : host}:${port}/`;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE' && attempts > 1 && port < 65_535)
      return startStaticServer({ ...options, port: port + 1, attempts: attempts - 1 });
    const fix =
      code === 'EADDRINUSE' || code === 'EACCES'
        ? 'Choose another port with --port.'
        : 'Use --host with an address of this computer.';
    throw new Error(`Port ${port} on ${host} cannot be used (${message}). ${fix}`);
  }
}
