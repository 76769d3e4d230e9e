import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import type { ApiGraph, ApiType } from './api-graph.ts';
import { featuresOf, variantsOf, type Feature } from './type-features.ts';

const COMPILER_OPTIONS: ts.CompilerOptions = {
  strict: true,
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ESNext,
  lib: ['lib.esnext.d.ts'],
  types: [],
};

/** Returns the import specifier and the source file of each entry point in package.json. */
function entryPointsOf(root: string): { specifier: string; path: string }[] {
  const { name, exports = {} } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    name: string;
    exports?: Record<string, { types: string }>;
  };
  return Object.entries(exports).map(([subpath, { types }]) => ({
    specifier: posix.join(name, subpath),
    path: join(root, types.replace('lib/types', 'src').replace(/\.d\.ts$/, '.ts')),
  }));
}

/** Lists each way to use a module's exports: as a type, after `typeof`, and as a value at run time. */
function exportsOf(checker: ts.TypeChecker, module: ts.Symbol): Feature[] {
  return checker.getExportsOfModule(module).flatMap((exported) => {
    const { name, flags } = exported;
    const symbol = flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    if (checker.isUnknownSymbol(symbol)) throw new Error(`Cannot resolve the export ${name}.`);
    const uses: Feature[] = [];
    if (symbol.flags & ts.SymbolFlags.Type)
      uses.push([name, [checker.getDeclaredTypeOfSymbol(symbol)]]);
    if (symbol.flags & ts.SymbolFlags.Value)
      uses.push([`typeof ${name}`, [checker.getTypeOfSymbol(symbol)]]);
    if (checker.getTypeOfSymbol(module).getProperty(name)) uses.push([`value ${name}`, []]);
    return uses;
  });
}

function buildGraph(checker: ts.TypeChecker, exported: readonly Feature[]): ApiGraph {
  const typeIds = new Map<ts.Type, number>();
  const idOf = (type: ts.Type): number => {
    const id = typeIds.get(type) ?? typeIds.size;
    typeIds.set(type, id);
    return id;
  };
  const unions = new Map<string, { index: number; variants: readonly ts.Type[] }>();
  const indexOf = (types: readonly ts.Type[]): number => {
    const variants = variantsOf(checker, types);
    const key = String(variants.map(idOf).sort((a, b) => a - b));
    const union = unions.get(key) ?? { index: unions.size, variants };
    unions.set(key, union);
    return union.index;
  };
  const toApiType = (features: readonly Feature[]): ApiType =>
    Object.fromEntries(features.map(([key, types]) => [key, indexOf(types)]));
  const exports = toApiType(exported);
  // The map grows during iteration as the types of members are added.
  const types = Array.from(unions.values(), ({ variants }) =>
    toApiType(featuresOf(checker, variants)),
  );
  return { exports, types };
}

/** Reads the package's API from the source files of the project in `root`. */
export function readApi(root: string): ApiGraph {
  const entryPoints = entryPointsOf(root);
  const paths = entryPoints.map(({ path }) => path);
  const program = ts.createProgram(paths, COMPILER_OPTIONS);
  const checker = program.getTypeChecker();
  const exported = entryPoints.flatMap(({ specifier, path }) => {
    const file = program.getSourceFile(path);
    const module = file && checker.getSymbolAtLocation(file);
    if (!module) throw new Error(`Cannot read the entry point ${path}.`);
    return exportsOf(checker, module).map(([use, types]): Feature => [
      `${specifier}: ${use}`,
      types,
    ]);
  });
  return buildGraph(checker, exported);
}
