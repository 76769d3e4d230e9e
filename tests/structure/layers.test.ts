import { globSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { PRESENTATION_FOLDERS } from '../../tools/layers.ts';

test('every folder of the presentation layer has a place in the order of imports', () => {
  const files = globSync('*/**/*.ts', { cwd: 'src/player/presentation' });
  expect(new Set(files.map((file) => file.split(sep)[0]))).toEqual(new Set(PRESENTATION_FOLDERS));
});
