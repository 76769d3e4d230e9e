import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { projectRoot } from '../../src/cli/tools/run-tool.ts';
import { CONTENT_TAG } from './supplied-content.ts';

export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
}

/** Counts the tests in a Vitest JSON report. A non-zero exit `code` counts as a failure. */
export function countVitestResults(path: string, code: number): TestCounts {
  const report = readReport(path) as
    | { numPassedTests?: number; numFailedTests?: number }
    | undefined;
  return toTestCounts(report?.numPassedTests, report?.numFailedTests, code);
}

/**
 * Counts the tests in a Playwright JSON report. Flaky tests count as failed, and a non-zero exit
 * `code` counts as at least one failure.
 */
export function countPlaywrightResults(path: string, code: number): TestCounts {
  const report = readReport(path) as
    | { stats?: { expected?: number; unexpected?: number; flaky?: number } }
    | undefined;
  const { expected, unexpected = 0, flaky = 0 } = report?.stats ?? {};
  return toTestCounts(expected, unexpected + flaky, code);
}

function toTestCounts(passed = 0, failed = 0, code: number): TestCounts {
  return { passed, failed: failed === 0 && code !== 0 ? 1 : failed };
}

export interface TestFileDuration {
  readonly file: string;
  readonly seconds: number;
}

/** A report's details: Vitest lists files under `testResults`, and Playwright under `suites`. */
interface ReportDetails {
  readonly testResults?: readonly VitestFile[];
  readonly suites?: readonly Suite[];
}
interface VitestFile {
  readonly name: string;
  readonly startTime: number;
  readonly endTime: number;
  readonly assertionResults: readonly { status: string; tags: readonly string[] }[];
}
interface Suite {
  readonly file: string;
  readonly suites?: readonly Suite[];
  readonly specs: readonly Spec[];
}
interface Spec {
  readonly tags: readonly string[];
  readonly ok: boolean;
  readonly tests: readonly { results: readonly { duration: number }[] }[];
}

const specsOf = ({ suites = [], specs }: Suite): readonly Spec[] => [
  ...specs,
  ...suites.flatMap(specsOf),
];

/** Returns the status, such as `failed` or `skipped`, of each reported test that needs the supplied content. */
export function contentTestStatuses(path: string): readonly string[] {
  const { testResults = [], suites = [] } = (readReport(path) ?? {}) as ReportDetails;
  const tests = [
    ...testResults.flatMap(({ assertionResults }) => assertionResults),
    ...suites.flatMap(specsOf).map(({ tags, ok }) => ({ tags, status: ok ? 'passed' : 'failed' })),
  ];
  return tests.filter(({ tags }) => tags.includes(CONTENT_TAG)).map(({ status }) => status);
}

function durationOf(suite: Suite): number {
  const attempts = specsOf(suite).flatMap(({ tests }) => tests.flatMap(({ results }) => results));
  return attempts.reduce((sum, { duration }) => sum + duration, 0);
}

/** Returns the slowest test files in the given reports, slowest first. */
export function slowestTestFiles(
  paths: readonly string[],
  limit: number,
): readonly TestFileDuration[] {
  const durations = paths.flatMap((path): TestFileDuration[] => {
    const { testResults = [], suites = [] } = (readReport(path) ?? {}) as ReportDetails;
    return [
      ...testResults.map((result) => ({
        file: relative(projectRoot, result.name),
        seconds: (result.endTime - result.startTime) / 1000,
      })),
      ...suites.map((suite) => ({
        file: join('tests/browser', suite.file),
        seconds: durationOf(suite) / 1000,
      })),
    ];
  });
  return durations.toSorted((a, b) => b.seconds - a.seconds).slice(0, limit);
}

function readReport(path: string): unknown {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
}
