// Checks that every golden run gives identical results in Node, Chromium, Firefox and QuickJS.
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findProgram } from '../../tools/test-runner/programs/find-program.ts';
import { goldenRuns } from '../model/golden/runs.ts';
import { chromiumLaunchConfig, firefoxLaunchConfig, tracesInBrowser } from './support/browser.ts';
import { bundleModel } from './support/bundle.ts';
import { describeTraceDifferences, hashTrace } from './support/compare.ts';
import { tracesOf } from './support/in-engine.ts';
import { tracesInQuickJs } from './support/quickjs.ts';

const runs = goldenRuns();
const names = runs.map(({ name }) => name);
const text = JSON.stringify(runs);
const inNode = JSON.parse(tracesOf(text)) as readonly string[];

const report: string[] = [];
const recordResult = (engine: string, what: string): void => void report.push(`${engine}: ${what}`);

let script = '';
beforeAll(async () => {
  script = await bundleModel();
});

afterAll(() => {
  const folder = new URL('../../reports/', import.meta.url);
  mkdirSync(folder, { recursive: true });
  const line = `  ${runs.length} golden runs as in Node ${process.versions.node}`;
  writeFileSync(new URL('engines.txt', folder), `${line}; ${report.join('; ')}\n`);
});

/** Returns the runs that differ from Node's. `answer` is the engine's list of traces as JSON. */
function compareWithNode(engine: string, answer: string): string[] {
  const found = describeTraceDifferences(names, inNode, JSON.parse(answer) as readonly string[]);
  recordResult(engine, found.length === 0 ? 'the same' : `${found.length} differ`);
  return found;
}

describe('reference simulations give byte-identical results in every JavaScript engine', () => {
  test('reference simulations give byte-identical results in Chromium and Node', async () => {
    const chromium = findProgram('chromium');
    if (chromium.type === 'none') throw new Error(chromium.reason);
    const answer = await tracesInBrowser(chromiumLaunchConfig(chromium.path), script, text);
    expect(compareWithNode('Chromium', answer)).toEqual([]);
  });

  test('reference simulations give byte-identical results in Firefox and Node', async () => {
    const firefox = findProgram('firefox');
    if (firefox.type === 'none') throw new Error(firefox.reason);
    const answer = await tracesInBrowser(firefoxLaunchConfig(firefox.path), script, text);
    expect(compareWithNode('Firefox', answer)).toEqual([]);
  });

  test('reference simulations give byte-identical results in QuickJS and Node', async () => {
    expect(compareWithNode('QuickJS', await tracesInQuickJs(script, text))).toEqual([]);
  });
});

test('there are more than ten reference simulations, and most of their results are distinct', () => {
  expect(runs.length).toBeGreaterThan(10);
  expect(new Set(inNode.map(hashTrace)).size).toBeGreaterThan(runs.length / 2);
});
