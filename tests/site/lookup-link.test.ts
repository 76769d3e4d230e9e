import { expect, test } from 'vitest';
import {
  formatLookupUrlFragment,
  parseLookupUrlFragment,
} from '#components/site/search/lookup-link.ts';

test('a link to a list of event IDs uses the #events= URL fragment', () => {
  expect(formatLookupUrlFragment(' 1135, 1177 ')).toBe('#events=1135,1177');
  expect(parseLookupUrlFragment('#events=1135,1177')).toBe('1135 1177');
});

test.each(['split brain', 'event 1135', '100% & a+b=c #1', '<b>Störung</b>', 'x&events=1'])(
  'the text "%s" reaches the troubleshooting page unchanged',
  (text) => {
    expect(parseLookupUrlFragment(formatLookupUrlFragment(text))).toBe(text);
  },
);

test.each(['', '#events', '#lease-expired', '#%', '#events=abc'])(
  'the fragment "%s" does not fill the lookup field',
  (fragment) => {
    expect(parseLookupUrlFragment(fragment)).toBeUndefined();
  },
);
