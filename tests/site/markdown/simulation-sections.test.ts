import { satteri } from '@astrojs/markdown-satteri';
import { expect, test } from 'vitest';
import { markdownOptions } from '#site';

const SIMULATION = '<Simulation scenario="one-server" caption="A server." />';
const CODE = '```text\nGet-Cluster\n```';
const EXERCISE = '<Exercise name="loose-cable" />';
const LONG_TEXT = 'Some words about a cluster. '.repeat(80);

/** Compiles MDX and returns the boundaries of its stages and stretches, and upper-case marker words, in order. */
async function outlineOf(...blocks: string[]): Promise<string[]> {
  const renderer = await satteri(markdownOptions).createMdxRenderer?.(
    { syntaxHighlight: false, shikiConfig: {} },
    {} as never,
  );
  const code = (await renderer?.process(blocks.join('\n\n'), '/a.mdx', {}))?.code ?? '';
  const outline: string[] = [];
  const stageDepths: number[] = [];
  let depth = 0;
  for (const [token] of code.matchAll(
    /[{}]|(?:with-stage|text-stretch|ending-summary)[a-z -]*|data-on-stage|side-picture|\bfold\b|\b[A-Z]{5,}\b/g,
  )) {
    if (token === '{') depth += 1;
    else if (token === '}') {
      if (stageDepths.at(-1) === depth) {
        stageDepths.pop();
        outline.push('end');
      }
      depth -= 1;
    } else {
      if (/^(?:with|text|ending)-/.test(token)) stageDepths.push(depth);
      outline.push(token);
    }
  }
  return outline;
}

test('consecutive simulations share one stage, which starts with the first of them', async () => {
  expect(await outlineOf('FIRST', SIMULATION, '## a', 'PLAIN', '## b', SIMULATION)).toEqual([
    'with-stage opening',
    'FIRST',
    'data-on-stage',
    'PLAIN',
    'end',
  ]);
});

test('the stage ends after the last section that refers to a simulation run', async () => {
  const named = 'NAMED <Show run="cut-the-power" />';
  expect(await outlineOf(SIMULATION, '## a', named, '## b', 'SUMMARY')).toEqual([
    'with-stage opening',
    'data-on-stage',
    'NAMED',
    'end',
    'SUMMARY',
  ]);
});

test('text that fills half a screen keeps the figure, and so needs no overhang', async () => {
  const text = `PLAIN ${LONG_TEXT.slice(0, 900)}`;
  expect(await outlineOf(SIMULATION, '## a', text, CODE)).toEqual([
    'with-stage opening no-overhang',
    'data-on-stage',
    'PLAIN',
    'end',
  ]);
});

test('a last scene needs an overhang only if its text ends soon after a state', async () => {
  expect(await outlineOf(SIMULATION, LONG_TEXT)).toContain('with-stage opening no-overhang');
  expect(await outlineOf(SIMULATION, LONG_TEXT, 'Then <Show />')).toContain('with-stage opening');
});

test.each([
  ['text-stretch', ''],
  ['text-stretch with-code', CODE],
])('long text ends the stage and becomes a %s', async (stretch, code) => {
  expect(await outlineOf(SIMULATION, '## a', 'PLAIN', LONG_TEXT, code, '## b', SIMULATION)).toEqual(
    [
      'with-stage opening',
      'data-on-stage',
      'end',
      stretch,
      'PLAIN',
      'end',
      'with-stage',
      'data-on-stage',
      'end',
    ],
  );
});

test('a later reference to the figure keeps the stage beside long text, but not a long procedure', async () => {
  const stretchesOf = async (code: string): Promise<string[]> =>
    (await outlineOf(SIMULATION, '## a', LONG_TEXT, code, '## b', 'Then <Show />')).filter(
      (token) => token.startsWith('text-stretch'),
    );
  expect(await stretchesOf('')).toEqual([]);
  expect(await stretchesOf(CODE)).toEqual(['text-stretch with-code']);
});

test('a summary stands beside the exercises if only reference text follows them', async () => {
  const summary = ['## a', 'SUMMARY'];
  const exercises = ['## b', 'PRACTICE', EXERCISE];
  expect((await outlineOf(SIMULATION, ...summary, ...exercises)).slice(3)).toEqual([
    'ending-summary',
    'SUMMARY',
    'end',
    'PRACTICE',
  ]);
  const withReference = await outlineOf(SIMULATION, ...summary, ...exercises, '## c', LONG_TEXT);
  expect(withReference.slice(3, 8)).toEqual([
    'ending-summary',
    'SUMMARY',
    'end',
    'PRACTICE',
    'fold',
  ]);
  expect(await outlineOf(SIMULATION, ...exercises, ...summary)).not.toContain('ending-summary');
});

test('each chapter after the appendix rule is folded, unless a figure is still to come', async () => {
  const start = ['FIRST', '<hr class="appendix" />', '## a'];
  const end = ['## b', 'LIMITS'];
  expect(await outlineOf(...start, 'ROLES', ...end)).toEqual([
    'FIRST',
    'fold',
    'ROLES',
    'fold',
    'LIMITS',
  ]);
  expect((await outlineOf(...start, SIMULATION, ...end)).slice(1)).toEqual([
    'FIRST',
    'data-on-stage',
    'end',
    'fold',
    'LIMITS',
  ]);
});

test('a second appendix rule keeps the chapters before it unfolded', async () => {
  const rule = '<hr class="appendix" />';
  const text = ['FIRST', rule, '## a', 'ROLES', rule, '## b', 'LIMITS'];
  expect(await outlineOf(...text)).toEqual(['FIRST', 'ROLES', 'fold', 'LIMITS']);
});

test('an illustration stands beside long text instead of the outline, unless the text has code', async () => {
  const text = [SIMULATION, '## a', LONG_TEXT, '<ExchangeDesigns caption="Four." />'];
  expect((await outlineOf(...text)).slice(3)).toEqual(['side-picture']);
  expect((await outlineOf(...text, CODE)).slice(3)).toEqual(['text-stretch with-code', 'end']);
});

test('an article without simulations has no stage', async () => {
  expect(await outlineOf('FIRST', '## a', CODE)).toEqual(['FIRST']);
});
