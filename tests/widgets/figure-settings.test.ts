import { expect, test } from 'vitest';
import { WIDGETS } from '#widgets';
import type { Widget } from '#widgets/widget.ts';

const widgets: readonly (readonly [string, Widget])[] = Object.entries(WIDGETS);

// <Adjust> parses its attributes without knowing its figure.
test('widgets that have a setting of the same name share its declaration', () => {
  const clashes = widgets.flatMap(([widget, { settings = {} }]) =>
    Object.entries(settings)
      .filter(([name, setting]) => WIDGETS.Adjust.settings[name] !== setting)
      .map(([name]) => `${widget}.${name}`),
  );
  expect(clashes).toEqual([]);
});
