import { posix } from 'node:path';
import ts from 'typescript';
import packageJson from '../../../package.json' with { type: 'json' };
import { hasCode, lineOf, nodesOf } from './syntax-tree.ts';
import { lineAt, type SourceFile } from './source-file.ts';

/** An import of any form, including `import type`. */
export interface Import {
  readonly specifier: string;
  readonly line: number;
  /** The imported file, relative to the project root. Undefined for packages. */
  readonly target: string | undefined;
  /** True for `import()`, whether it is used as an expression or as a type. */
  readonly isDynamic: boolean;
}

const importCache = new WeakMap<SourceFile, Import[]>();

/** Returns a code, MDX or CSS file's imports, including dynamic imports and re-exports. */
export function importsOf(file: SourceFile): Import[] {
  const imports =
    importCache.get(file) ??
    specifiersOf(file).map((found) => ({
      ...found,
      target: resolve(file.path, found.specifier),
    }));
  importCache.set(file, imports);
  return imports;
}

type Specifier = Omit<Import, 'target'>;

function specifiersOf(file: SourceFile): Specifier[] {
  if (file.path.endsWith('.mdx')) return fromMdx(file);
  if (file.path.endsWith('.css')) return matchesIn(file.text, /^@import ['"]([^'"]+)/gm);
  if (!hasCode(file)) return [];
  return nodesOf(file).flatMap((node) => {
    const literal = moduleNamedBy(node);
    const isDynamic = ts.isCallExpression(node) || ts.isImportTypeNode(node);
    return literal && ts.isStringLiteralLike(literal)
      ? [{ specifier: literal.text, line: lineOf(file, literal), isDynamic }]
      : [];
  });
}

function moduleNamedBy(node: ts.Node): ts.Node | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.moduleSpecifier;
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    return node.argument.literal;
  if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
    return node.arguments[0];
  }
  return undefined;
}

/** MDX treats a paragraph that starts with `import` or `export` as code, except in a code block. */
function fromMdx({ text }: SourceFile): Specifier[] {
  const withoutBlocks = text.replace(/^(```|~~~).*?^\1/gms, (block) =>
    block.replace(/[^\n]/g, ' '),
  );
  return matchesIn(withoutBlocks, /^(?:import|export)\b[^;'"]*?['"]([^'"\n]+)['"]/gm);
}

function matchesIn(text: string, statement: RegExp): Specifier[] {
  return [...text.matchAll(statement)].map((match) => ({
    specifier: match[1] ?? '',
    line: lineAt(text, match.index),
    isDynamic: false,
  }));
}

function resolve(from: string, specifier: string): string | undefined {
  const path = specifier.replace(/[?].*$/, '');
  if (path.startsWith('.')) return posix.join(posix.dirname(from), path);
  for (const [alias, target] of Object.entries(packageJson.imports)) {
    const file = target.replace(/^\.\//, '');
    if (alias === path) return file;
    const prefix = alias.replace(/\*$/, '');
    if (alias.endsWith('*') && path.startsWith(prefix)) {
      return file.replace('*', path.slice(prefix.length));
    }
  }
  return undefined;
}
