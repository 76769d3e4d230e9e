import { expect, test } from 'vitest';
import { readSiteSettings } from '#authoring';
import { withDefaultSettings } from '../../../src/site/settings.ts';
import { createTempContent } from '../../authoring/support/content.ts';

const url = 'https://blog.sample.net/notes/';

test('feed IDs use the site’s own domain by default', () => {
  expect(withDefaultSettings({ url }).feedAuthority).toBe('blog.sample.net,2026');
});

test.each(['sample.net,2027', 'my-example.org,2027', 'example.sample.net,2027'])(
  'the setting %s is not an example, and overrides that domain',
  (authority) => {
    const content = createTempContent({
      'content/site.yaml': `url: ${url}\nfeedAuthority: ${authority}`,
    });
    expect(withDefaultSettings(readSiteSettings(content).settings).feedAuthority).toBe(authority);
  },
);
