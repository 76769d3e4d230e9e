// Checks that every golden run gives identical results in Node, Chromium, Firefox and QuickJS.
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findProgram } from '../../tools/programs/find-program.ts';
import { goldenRuns } from '../model/golden/runs.ts';
import { chromiumLaunchConfig, firefoxLaunchConfig, tracesInBrowser } from './support/browser.ts';
import { bundleModel } from './support/bundle.ts';
import { describeTraceDifferences, hashTrace } from './support/compare.ts';
import { tracesOf } from './support/in-engine.ts';
import { tracesInQuickJs } from './support/quickjs.ts';

const runs = goldenRuns();
const names = runs.map(({ name }) => name);
const runsJson = JSON.stringify(runs);
const nodeTraces = JSON.parse(tracesOf(runsJson)) as readonly string[];

const report: string[] = [];
const recordResult = (engine: string, result: string): void =>
  void report.push(`${engine}: ${result}`);

let script = '';
beforeAll(async () => {
  script = await bundleModel();
});

afterAll(() => {
  const folder = new URL('../../reports/', import.meta.url);
  mkdirSync(folder, { recursive: true });
  const line = `  ${runs.length} golden runs compared with Node ${process.versions.node}`;
  writeFileSync(new URL('engines.txt', folder), `${line}; ${report.join('; ')}\n`);
});

/** Describes the runs that differ from Node's. `tracesJson` is the engine's list of traces. */
function compareWithNode(engine: string, tracesJson: string): string[] {
  const differences = describeTraceDifferences(
    names,
    nodeTraces,
    JSON.parse(tracesJson) as readonly string[],
  );
  recordResult(engine, differences.length === 0 ? 'the same' : `${differences.length} differ`);
  return differences;
}

describe('golden runs in other JavaScript engines', () => {
  test('golden runs give byte-identical results in Chromium and Node', async () => {
    const chromium = findProgram('chromium');
    if (chromium.type === 'none') throw new Error(chromium.reason);
    const tracesJson = await tracesInBrowser(chromiumLaunchConfig(chromium.path), script, runsJson);
    expect(compareWithNode('Chromium', tracesJson)).toEqual([]);
  });

  test('golden runs give byte-identical results in Firefox and Node', async () => {
    const firefox = findProgram('firefox');
    if (firefox.type === 'none') throw new Error(firefox.reason);
    const tracesJson = await tracesInBrowser(firefoxLaunchConfig(firefox.path), script, runsJson);
    expect(compareWithNode('Firefox', tracesJson)).toEqual([]);
  });

  test('golden runs give byte-identical results in QuickJS and Node', async () => {
    expect(compareWithNode('QuickJS', await tracesInQuickJs(script, runsJson))).toEqual([]);
  });
});

test('there are more than ten golden runs, and most of their results are distinct', () => {
  expect(runs.length).toBeGreaterThan(10);
  expect(new Set(nodeTraces.map(hashTrace)).size).toBeGreaterThan(runs.length / 2);
});
