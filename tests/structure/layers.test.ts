import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PRESENTATION_FOLDERS } from '../../tools/layers.ts';

test('every folder of the presentation layer has a place in the order of imports', () => {
  const folders = readdirSync('src/player/presentation', { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
  expect(folders.toSorted()).toEqual(PRESENTATION_FOLDERS.toSorted());
});
