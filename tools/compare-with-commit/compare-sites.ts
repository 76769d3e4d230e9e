import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../../src/hosting/published-files.mjs';
import { firstDifference, type Comparison } from './first-difference.ts';

/** The files of a built site, grouped by path with the content hashes removed. */
type Site = ReadonlyMap<string, readonly Buffer[]>;

function readSite(dist: string): Site {
  // This leaves out the record of published files, which changes with every hashed name.
  const names = listFiles(dist);
  const files = names.map((name) => [maskHashes(name), readFileSync(join(dist, name))] as const);
  return new Map(
    [...Map.groupBy(files, ([name]) => name)].map(([name, group]) => [
      name,
      group.map(([, content]) => content),
    ]),
  );
}

/** Masks content hashes in file names, content security policies and page revisions. */
function maskHashes(text: string): string {
  return text
    .replace(/(?<=[\w-]\.)[\w-]{8}(?=\.(?:js|css|woff2?)\b)/g, 'x')
    .replace(/sha256-[\w+/]+=*/g, 'sha256')
    .replace(/(?<=data-revision=")[\w-]+/g, '');
}

const isCode = (name: string): boolean => /\.(?:js|css|mjs)$/.test(name);

/**
 * Splits a built file into short lines for comparison. Anything that a rename would change is
 * removed: class names, chunk names, component names, and inline scripts and styles. The
 * screenshot comparison checks the styles.
 */
function linesOf(content: Buffer): readonly string[] {
  return maskHashes(content.toString())
    .replace(/(?<=<(script|style)(?: type="module")?>)[^]*?(?=<\/\1>)/g, '')
    .replaceAll('<style></style>', '')
    .replace(/(?: 'sha256')+/g, " 'sha256'")
    .replace(/ (?:class|uid|component-export|opts)="[^"]*"| data-astro-cid-\w+(?:="[^"]*")?/g, '')
    .replace(/<link rel="modulepreload"[^>]*>/g, '')
    .replace(/[\w.-]+\.x\.(js|css)\b/g, 'chunk.$1')
    .replace(/(<(?:br|col|hr|img|input|link|meta|source|wbr)\b[^>]*?)\s*\/>/g, '$1>')
    .split(/\n|(?<=>)(?=<)/);
}

function differenceIn(name: string, baseline: Buffer, current: Buffer): string | null {
  if (baseline.equals(current)) return null;
  if (/\.(?:html|xml|md|json|txt|svg|webmanifest)$/.test(name))
    return firstDifference(linesOf(baseline), linesOf(current));
  const digest = (content: Buffer): string => createHash('sha256').update(content).digest('hex');
  return firstDifference([digest(baseline)], [digest(current)]);
}

/**
 * Compares two built sites and reports the first differing line of each file.
 * Changed scripts and styles are only counted.
 */
export function compareSites(baselineSite: string, currentSite: string): Comparison {
  const baseline = readSite(baselineSite);
  const current = readSite(currentSite);
  const names = [...new Set([...baseline.keys(), ...current.keys()])];
  const differences: string[] = [];
  let changedCodeFiles = 0;
  for (const name of names) {
    const before = baseline.get(name) ?? [];
    const after = current.get(name) ?? [];
    if (isCode(name)) {
      if (!Buffer.concat(before).equals(Buffer.concat(after))) changedCodeFiles += 1;
    } else if (before.length !== after.length)
      differences.push(`${name}: ${after.length > before.length ? 'added' : 'removed'}`);
    else {
      const fileDifferences = before.map((file, index) =>
        differenceIn(name, file, after[index] ?? file),
      );
      const [first] = fileDifferences.filter((difference) => difference !== null);
      if (first !== undefined) differences.push(`${name}\n${first}`);
    }
  }
  const summary = `${names.length} files compared, ${differences.length} differ. ${changedCodeFiles} script and style files changed.`;
  return { summary, differences };
}
