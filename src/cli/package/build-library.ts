import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { esmExternalRequirePlugin } from 'rolldown/plugins';
import { projectRoot, runTool } from '../tools/run-tool.ts';

/** Rebuilds the lib folder: dependency-free Node modules and their type declarations. */
export async function buildLibrary(
  libraryFolder: string = join(projectRoot, 'lib'),
): Promise<void> {
  await writeModules(libraryFolder);
  await writeTypes(join(libraryFolder, 'types'));
}

export async function writeModules(libraryFolder: string): Promise<void> {
  const bundle = await rolldown({
    cwd: projectRoot,
    input: {
      index: 'src/package.ts',
      scenarios: 'src/authoring/scenarios/index.ts',
      astro: 'components/other-sites/library/index.ts',
      cli: 'src/cli/pull-the-plug.ts',
    },
    // With 'node', every entry point would import node:module, and so fail in a browser.
    platform: 'neutral',
    plugins: [esmExternalRequirePlugin({ external: [...builtinModules, /^node:/] })],
    resolve: { mainFields: ['module', 'main'] },
    transform: { target: 'es2024' },
    logLevel: 'silent',
  });
  await bundle.write({ dir: libraryFolder, cleanDir: true, chunkFileNames: '[name].js' });
  await bundle.close();
}

async function writeTypes(typesFolder: string): Promise<void> {
  const { code, output } = await runTool('tsc', [
    '--project',
    'tsconfig.package.json',
    '--outDir',
    typesFolder,
  ]);
  if (code !== 0) throw new Error(output);
  writeFileSync(
    join(typesFolder, 'package.json'),
    JSON.stringify({
      type: 'module',
      imports: { ...declarationImports(), '#valibot': './valibot.d.ts' },
    }),
  );
  referenceModuleAugmentations(typesFolder);
  includeValibotTypes(typesFolder);
}

/** Ships Valibot's declarations, because its code is bundled and so users do not install it. */
function includeValibotTypes(typesFolder: string): void {
  for (const name of declarationFilesIn(typesFolder)) {
    const file = join(typesFolder, name);
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(['"])valibot\1/g, "'#valibot'"));
  }
  copyFileSync(
    join(projectRoot, 'node_modules/valibot/dist/index.d.mts'),
    join(typesFolder, 'valibot.d.ts'),
  );
}

function declarationFilesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.d.ts'),
  );
}

/**
 * Makes the model's `index.d.ts` reference the files that extend its types with `declare module`.
 * Nothing imports those files, so TypeScript would not load them otherwise.
 */
function referenceModuleAugmentations(typesFolder: string): void {
  const modelFolder = join(typesFolder, 'model');
  const entryPoint = join(modelFolder, 'index.d.ts');
  const references = declarationFilesIn(modelFolder)
    .filter((name) => readFileSync(join(modelFolder, name), 'utf8').includes('\ndeclare module '))
    .map((name) => `/// <reference path="${name.replaceAll('\\', '/')}" />\n`);
  writeFileSync(entryPoint, references.join('') + readFileSync(entryPoint, 'utf8'));
}

/** Maps the project's subpath imports, such as `#model`, to their declaration files. */
function declarationImports(): Record<string, string> {
  const { imports } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as {
    imports: Readonly<Record<string, string>>;
  };
  return Object.fromEntries(
    Object.entries(imports)
      .filter(([, path]) => path.endsWith('.ts'))
      .map(([name, path]) => [name, path.replace(/^\.\/src\//, './').replace(/\.ts$/, '.d.ts')]),
  );
}
