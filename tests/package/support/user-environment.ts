// Runs commands as a user who has only Node, npm and an empty folder.
import { execFile, spawn } from 'node:child_process';
import { delimiter } from 'node:path';
import { promisify } from 'node:util';
import { findFreePort } from '../../support/free-port.ts';

/** The environment without the project's tools or the variables that npm sets. */
const cleanEnvironment = Object.fromEntries(
  Object.entries(process.env)
    .filter(([name]) => !/^(?:npm_|INIT_CWD|NODE_|VITEST)/.test(name))
    .map(([name, value]) => [name, name === 'PATH' ? withoutTools(value ?? '') : value]),
);

function withoutTools(path: string): string {
  return path
    .split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter);
}

/** Runs a program in a folder and returns its stdout. Throws with its stderr if it fails. */
export async function runAsUser(
  folder: string,
  program: string,
  ...args: readonly string[]
): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, {
    cwd: folder,
    env: cleanEnvironment,
    maxBuffer: 64_000_000,
  });
  return stdout;
}

/** Serves the site with the installed package and returns the response body for a path. */
export async function fetchFromInstalledSite(folder: string, path: string): Promise<string> {
  const port = String(await findFreePort());
  const server = spawn('npx', ['pull-the-plug', '--port', port], {
    cwd: folder,
    env: cleanEnvironment,
    // Use a separate process group, because npx does not stop its child processes.
    detached: true,
  });
  try {
    const url = await new Promise<string>((resolve, reject) => {
      server.stdout.on('data', (text: Buffer) => {
        const printedUrl = /http:\S+/.exec(text.toString())?.[0];
        if (printedUrl !== undefined) resolve(printedUrl);
      });
      server.on('exit', (code) => reject(new Error(`the server exited with code ${code}`)));
    });
    return await (await fetch(new URL(path, url))).text();
  } finally {
    if (server.pid !== undefined) process.kill(-server.pid);
  }
}
