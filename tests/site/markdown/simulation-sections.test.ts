import { satteri } from '@astrojs/markdown-satteri';
import { expect, test } from 'vitest';
import { markdownOptions } from '#site';

const SIMULATION = '<Simulation scenario="one-server" caption="A server." />';
const CODE = '```text\nGet-Cluster\n```';

/** Compiles MDX and returns its stage boundaries and upper-case marker words, in order. */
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
    /[{}]|with-stage(?: opening)?|data-on-stage|\b[A-Z]{5,}\b/g,
  )) {
    if (token === '{') depth += 1;
    else if (token === '}') {
      if (stageDepths.at(-1) === depth) {
        stageDepths.pop();
        outline.push('end');
      }
      depth -= 1;
    } else {
      if (token.startsWith('with-stage')) stageDepths.push(depth);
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

test('a section with a code block and no simulation ends the stage', async () => {
  expect(await outlineOf(SIMULATION, '## a', 'PROCEDURE', CODE, '## b', SIMULATION)).toEqual([
    'with-stage opening',
    'data-on-stage',
    'end',
    'PROCEDURE',
    'with-stage',
    'data-on-stage',
    'end',
  ]);
});

test('an article without simulations has no stage', async () => {
  expect(await outlineOf('FIRST', '## a', CODE)).toEqual(['FIRST']);
});
