// Serves dist/ and the fixture site for the browser tests. Usage: node serve-sites.ts PORT
import { createServer } from 'node:http';
import { join } from 'node:path';
import { handleStaticRequest } from '../../../src/cli/serve/request-handler.ts';
import { FIXTURE_SITE_FOLDER, FIXTURE_SITE_PATH } from './fixtures.ts';

const siteFolder = join(import.meta.dirname, '../../../dist');

createServer((request, response) => {
  const { url = '/' } = request;
  const isFixture = url.startsWith(`/${FIXTURE_SITE_PATH}`);
  if (isFixture) request.url = url.slice(FIXTURE_SITE_PATH.length);
  void handleStaticRequest(isFixture ? FIXTURE_SITE_FOLDER : siteFolder, request, response);
}).listen(Number(process.argv[2]), '127.0.0.1');
