import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { findFreePort } from '../../support/free-port.ts';
import { shippedHttpsSite, writeNginxConfig } from './support/nginx.ts';
import { pathOf, stopProcess } from './support/serve.ts';

// The test's certificate is self-signed.
test.use({ ignoreHTTPSErrors: true });

test('with its HTTPS lines enabled, nginx serves the site and redirects HTTP @desktop', async ({
  request,
}) => {
  const scratch = mkdtempSync(join(tmpdir(), 'https-'));
  const [port, httpPort] = await Promise.all([findFreePort(), findFreePort()]);
  const serverBlock = shippedHttpsSite(
    { port, folder: resolve('dist'), path: '/' },
    httpPort,
    scratch,
  );
  const program = pathOf('nginx');
  const configFile = writeNginxConfig(program, scratch, serverBlock);
  const server = spawn(program, ['-e', 'stderr', '-p', scratch, '-c', configFile], {
    stdio: 'inherit',
  });
  try {
    await expect(async () => {
      await expect(await request.get(`https://127.0.0.1:${port}/archive/`)).toBeOK();
    }).toPass({ timeout: 30_000 });
    const redirect = await request.get(`http://127.0.0.1:${httpPort}/archive/?a=1`, {
      maxRedirects: 0,
    });
    expect(redirect.status()).toBe(301);
    expect(redirect.headers()['location']).toBe('https://127.0.0.1/archive/?a=1');
  } finally {
    await stopProcess(server);
    rmSync(scratch, { recursive: true });
  }
});
