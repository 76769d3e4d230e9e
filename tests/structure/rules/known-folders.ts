import { layerOf } from './layers.ts';
import type { Rule } from './source-file.ts';

/** Checks that every file in src has a layer, because the other rules skip a file that has none. */
export const checkKnownFolders: Rule = (files) =>
  files
    .filter(({ path }) => path.startsWith('src/') && layerOf(path) === undefined)
    .map(({ path }) => ({
      file: path,
      line: 1,
      message:
        'this folder is not a layer; move the file, or add the folder to tests/structure/rules/layers.ts',
    }));
