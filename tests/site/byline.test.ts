import { expect, test } from 'vitest';
import { bylineOf } from '../../src/site/byline.ts';
import { withDefaultSettings } from '../../src/site/settings.ts';

test('the byline lists the authors that the owner has named', () => {
  expect(bylineOf(['Kim Akers'])).toBe('By Kim Akers');
  expect(bylineOf(['Kim Akers', 'Jane Doe'])).toBe('By Kim Akers and Jane Doe');
});

test.each([{}, { name: 'My cluster notes' }])(
  'with the settings %j, which name no author, there is no byline',
  (settings) => {
    const { author, name } = withDefaultSettings(settings);
    expect(bylineOf([author], name)).toBeUndefined();
  },
);
