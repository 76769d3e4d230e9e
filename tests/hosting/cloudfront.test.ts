// Tests the example CloudFront function and response headers policy.
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { SECURITY_HEADERS } from '../../src/hosting/headers.ts';

interface HandlerResult {
  readonly uri?: string;
  readonly statusCode?: number;
  readonly headers: Readonly<Record<string, { readonly value: string }>>;
}

interface Policy {
  readonly SecurityHeadersConfig: {
    readonly ContentTypeOptions: { readonly Override: boolean };
    readonly ReferrerPolicy: { readonly ReferrerPolicy: string };
  };
  readonly CustomHeadersConfig: {
    readonly Quantity: number;
    readonly Items: readonly { readonly Header: string; readonly Value: string }[];
  };
}

const callHandler = (name: string, event: object): HandlerResult =>
  runInNewContext(`${readFileSync(`hosting/${name}`, 'utf8')}; handler(event)`, {
    event,
  }) as HandlerResult;

/** Runs the function for a request to the host `site`. */
function handleRequest(target: string): HandlerResult {
  const [uri = '', query] = target.split('?');
  return callHandler('cloudfront.js', {
    request: { uri, headers: {}, rawQueryString: () => query },
  });
}

test.each([
  ['/', '/index.html'],
  ['/articles/one/', '/articles/one/index.html'],
  ['/assets/x.1.js', '/assets/x.1.js'],
  ['//other.example/', '//other.example/index.html'],
])('the CloudFront function rewrites %s to %s', (target, file) => {
  expect(handleRequest(target).uri).toBe(file);
});

test.each([
  ['/articles/one', 'https://site/articles/one/'],
  ['/archive?a=1&b=/', 'https://site/archive/?a=1&b=/'],
  ['/archive?', 'https://site/archive/'],
  ['//other', 'https://site//other/'],
  ['//other.example/x', 'https://site//other.example/x/'],
  ['/https:', 'https://site/https:/'],
])('the CloudFront function redirects %s to %s', (target, expected) => {
  const { statusCode, headers: responseHeaders } = handleRequest(target);
  expect(statusCode).toBe(301);
  const requestUrl = new URL(`https://site${target}`);
  expect(new URL(responseHeaders['location']?.value ?? '', requestUrl).href).toBe(expected);
});

test('the response headers policy contains all the security headers', () => {
  // CloudFront runs no function for error pages, so the headers are set in a policy.
  const { SecurityHeadersConfig: securityHeaders, CustomHeadersConfig: customHeaders } = JSON.parse(
    readFileSync('hosting/cloudfront-headers.json', 'utf8'),
  ) as Policy;
  const policyHeaders = {
    ...(securityHeaders.ContentTypeOptions.Override && { 'X-Content-Type-Options': 'nosniff' }),
    'Referrer-Policy': securityHeaders.ReferrerPolicy.ReferrerPolicy,
    ...Object.fromEntries(customHeaders.Items.map(({ Header, Value }) => [Header, Value])),
  };
  expect(policyHeaders).toEqual(SECURITY_HEADERS);
  expect(customHeaders.Quantity).toBe(customHeaders.Items.length);
});
