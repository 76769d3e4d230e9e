import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { replaceEach, type SiteOptions } from './example-config.ts';

const shippedFile = fileURLToPath(new URL('../../../../hosting/nginx.conf', import.meta.url));

/** The available loopback addresses. Not every machine has the IPv6 one. */
const loopbackAddresses = Object.values(networkInterfaces())
  .flatMap((addresses) => addresses ?? [])
  .filter(({ address }) => address === '127.0.0.1' || address === '::1')
  .map(({ address, family }) => (family === 'IPv6' ? `[${address}]` : address));

const listenOn = (port: number, flags = ''): string =>
  loopbackAddresses.map((address) => `listen ${address}:${port}${flags};`).join(' ');

/**
 * Returns two nginx server blocks. The first is the project's example configuration, with this
 * test's folder, port and path. The second is Debian's default site, which handles unmatched
 * requests.
 */
export function shippedAndDefaultSites(options: SiteOptions, defaultSiteRoot: string): string {
  return `${shippedServerBlock(options)}
server {
  ${listenOn(options.port, ' default_server')}
  root "${defaultSiteRoot}";
  index index.html index.htm index.nginx-debian.html;
  server_name _;
  location / {
    try_files $uri $uri/ =404;
  }
}
`;
}

/**
 * Returns the shipped configuration with HTTPS enabled as its comments instruct, using a new
 * self-signed certificate in `scratch`. The redirect from HTTP listens on `httpPort`.
 */
export function shippedHttpsSite(options: SiteOptions, httpPort: number, scratch: string): string {
  const outputArgs = [
    '-keyout',
    join(scratch, 'privkey.pem'),
    '-out',
    join(scratch, 'fullchain.pem'),
  ];
  const requestArgs = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=localhost'];
  execFileSync('openssl', [...requestArgs, ...outputArgs], { stdio: 'pipe' });
  return shippedServerBlock({ ...options, port: httpPort })
    .replaceAll(/^ *#https /gm, '')
    .replace('listen 443 ssl;\nlisten [::]:443 ssl;', listenOn(options.port, ' ssl'))
    .replaceAll(
      /\/etc\/letsencrypt\/live\/example\.org(\S+);/g,
      (_, file) => `"${scratch}${file}";`,
    );
}

function shippedServerBlock({ port, folder, path }: SiteOptions): string {
  return replaceEach(readFileSync(shippedFile, 'utf8'), [
    ['listen 80;\n    listen [::]:80;', listenOn(port)],
    ['root /srv/pull-the-plug;', `root "${folder}";`],
    ['\n    ~^/assets/', `\n    ~^${path}assets/`],
    ['404 /404.html;', `404 ${path}404.html;`],
    ['=404 /404.html;', `=404 ${path}404.html;`],
  ]);
}

/** Directives that serve the same page for `/x` and `/x/`. */
export const IGNORE_TRAILING_SLASH = 'try_files $uri $uri/index.html =404;';

/** Directives that redirect `/x/` to `/x`. */
export const REMOVE_TRAILING_SLASH = `rewrite ^(.+)/$ $1 permanent; ${IGNORE_TRAILING_SLASH}`;

export const INJECT_ANALYTICS = `try_files $uri $uri/ =404;
    sub_filter '</body>' '<script src="/beacon.js"></script></body>';`;

/** Returns the least that a host's policy must allow, as the hosting guide gives it. */
export function documentedPolicy(origin: string): string {
  const guide = readFileSync(new URL('../../../../docs/site/hosts.md', import.meta.url), 'utf8');
  const policy = /^default-src .*/m.exec(guide)?.[0];
  if (policy === undefined) throw new Error('docs/site/hosts.md gives no policy');
  return replaceEach(policy, [['https://your-domain.org', origin]]);
}

export const sendPolicy = (policy: string): string =>
  `add_header Content-Security-Policy "${policy}" always;`;

export function serverBlockWith({ port, folder, path }: SiteOptions, directives: string): string {
  return `server {
  ${listenOn(port)}
  root "${folder}";
  absolute_redirect off;
  error_page 404 ${path}404.html;
  location / {
    ${directives}
  }
}
`;
}

/**
 * Writes a complete nginx configuration for the server blocks in `sites` and returns its path. All
 * of nginx's temporary files go in `scratch`.
 */
export function writeNginxConfig(program: string, scratch: string, sites: string): string {
  const tempPathKinds = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  const file = join(scratch, 'nginx.conf');
  mkdirSync(join(scratch, 'nginx'));
  writeFileSync(
    file,
    `daemon off; master_process off; pid "${scratch}/nginx/pid"; error_log stderr;
events {}
http {
  include ${mimeTypesPath(program)};
  default_type application/octet-stream;
  access_log off;
  ${tempPathKinds.map((use) => `${use}_temp_path "${scratch}/nginx/${use}";`).join('\n  ')}
${sites}
}
`,
  );
  return file;
}

/** Returns the path of nginx's mime.types file, which is next to its default configuration. */
function mimeTypesPath(program: string): string {
  const { stderr } = spawnSync(program, ['-V'], { encoding: 'utf8' });
  const configuration = /--conf-path=(\S+)/.exec(stderr)?.[1] ?? '/etc/nginx/nginx.conf';
  return join(dirname(configuration), 'mime.types');
}

/** Redirects one page within the site, and one to another origin: this server under another name. */
export const REDIRECT_TWO_PAGES = `
  rewrite ^/playground/$ /archive/ redirect;
  rewrite ^/articles/long-text/$ http://localhost:$server_port/ redirect;`;
