// Passes the content check's warnings to the pages that the dev server renders.
import type { Problem } from './problems.ts';

/** The dev server loads this module twice, for the configuration and for the pages. */
const shared = globalThis as { previewWarnings?: readonly Problem[] };

const SCENARIO_OR_EXERCISE_FILE = /^content\/(?:scenarios|exercises)\/(.+)\.ya?ml$/;
const ATTRIBUTE_VALUE = /(?<==["'])[^"']+/g;

export function setPreviewWarnings(problems: readonly Problem[]): void {
  shared.previewWarnings = problems.filter(({ isWarning }) => isWarning);
}

/** Returns the warnings about a page's file, and about the scenarios and exercises that its tags name. */
export function previewWarningsFor(path: string | undefined, text = ''): Problem[] {
  const names = new Set<string | undefined>(
    text.match(ATTRIBUTE_VALUE)?.flatMap((value) => value.split(/\s*,\s*/)),
  );
  return (shared.previewWarnings ?? []).filter(
    ({ file }) => file === path || names.has(SCENARIO_OR_EXERCISE_FILE.exec(file)?.[1]),
  );
}
