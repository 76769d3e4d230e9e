import { expect, test } from 'vitest';
import { exampleFeedDomainWarning } from '../../../src/site/feeds.ts';

const site = 'https://blog.sample.net/';

test.each(['pull-the-plug.example,2026', 'example.org,2026', 'me@blog.example.com,2026'])(
  'the placeholder domain %s in feed IDs causes a warning if the site URL is set',
  (authority) => {
    expect(exampleFeedDomainWarning(site, authority)).toContain(authority);
    expect(exampleFeedDomainWarning(undefined, authority), 'no site URL').toBeUndefined();
  },
);

test.each(['sample.net,2026', 'my-example.org,2026', 'example.sample.net,2026'])(
  'the domain %s in feed IDs causes no warning',
  (authority) => {
    expect(exampleFeedDomainWarning(site, authority)).toBeUndefined();
  },
);
