import { expect, test } from 'vitest';
import { checkChunkRules } from '../../../src/hosting/bundling/client-chunks.ts';

const rules = [{ name: 'ui', paths: ['parts/Server', 'parts/Vote'] }];

test('chunk rules match POSIX and Windows paths', () => {
  expect(() =>
    checkChunkRules(rules, ['/a/parts/Server.tsx', 'C:\\a\\parts\\Vote.tsx']),
  ).not.toThrow();
});

test('a path that matches no module is an error, even if the rest of its rule matches', () => {
  expect(() => checkChunkRules(rules, ['/a/parts/Server.tsx'])).toThrow(': parts/Vote.');
});
