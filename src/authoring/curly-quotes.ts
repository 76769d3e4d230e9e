import { LineCounter, parseDocument, visit } from 'yaml';
import { listFilesRecursively, readContentFile } from './content-files.ts';
import type { ContentFolder, SourceFile } from './content-files.ts';
import { frontMatterTextOf } from './front-matter.ts';
import type { Problem } from './problems.ts';
import { quoteYamlString, withoutCurlyQuotes } from './yaml/quotes.ts';

function problemsInFile({ path, text }: SourceFile): Problem[] {
  const yaml = /\.ya?ml$/.test(path) ? text : (frontMatterTextOf(text) ?? '');
  const lineCounter = new LineCounter();
  const document = parseDocument(yaml, { lineCounter });
  if (document.errors.length > 0) return [];
  const problems: Problem[] = [];
  visit(document, {
    Scalar(_key, { type, value, range }) {
      if (type !== 'PLAIN' || typeof value !== 'string') return;
      const inner = withoutCurlyQuotes(value);
      if (inner === value) return;
      const { line, col: column } = lineCounter.linePos(range?.[0] ?? 0);
      const message = `the curly quotes will appear as part of the text; write ${quoteYamlString(inner)} with straight quotes, or write ${quoteYamlString(value)} to keep the curly quotes`;
      problems.push({ file: path, line, column, message, isWarning: true });
    },
  });
  return problems;
}

/**
 * Warns about YAML and front matter values in curly quotes, which word processors insert and YAML
 * reads as text. Values that already have one of the `reported` problems are skipped.
 */
export function curlyQuoteProblems(
  content: ContentFolder,
  reported: readonly Problem[],
): Problem[] {
  return listFilesRecursively(content, 'content')
    .filter((path) => /\.(?:ya?ml|mdx?)$/.test(path))
    .flatMap((path) => readContentFile(content, `content/${path}`) ?? [])
    .flatMap(problemsInFile)
    .filter(
      ({ file, line }) => !reported.some((other) => other.file === file && other.line === line),
    );
}
