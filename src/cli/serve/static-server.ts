import { createServer, type Server } from 'node:http';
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
  const { folder, host, attempts } = options;
  const lastPort = Math.min(options.port + attempts - 1, 65535);
  for (let port = options.port; port <= lastPort; port += 1) {
    const server = createServer(
      (request, response) => void handleStaticRequest(folder, request, response),
    );
    if (await tryPort(server, host, port)) return serverUrlOf(host, port);
  }
  throw new Error(
    attempts === 1
      ? `Port ${options.port} on ${host} is in use. Choose another port with --port.`
      : `Ports ${options.port} to ${lastPort} on ${host} are all in use. Choose another port with --port.`,
  );
}

function tryPort(server: Server, host: string, port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(false);
      else if (error.code === 'EACCES')
        reject(
          new Error(
            `Permission to listen on port ${port} was denied. Choose another port with --port.`,
          ),
        );
      else
        reject(
          new Error(
            `Cannot listen on ${host} (${error.message}). Use --host with an address of this computer.`,
          ),
        );
    });
    server.listen(port, host, () => resolve(true));
  });
}

function serverUrlOf(host: string, port: number): string {
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}/`;
}
