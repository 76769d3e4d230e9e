import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

const STAGED = '<Walkthrough stages="lcr" title="x" says="x" />\n\n';
const SCRIPTED = '<Walkthrough scenario="scc-two-nodes" id="scc" title="x" says="x" />\n\n';
const COMMAND = '```powershell\nGet-Thing\n```\n\n';

test.each([
  `${STAGED}[A link](#walkthrough).\n\n<Step stage="seeding" still="true" says="x" />`,
  `${STAGED}${COMMAND}<Step run="suspend-and-resume" from="0s" at="end" says="x" />`,
  `${STAGED}${SCRIPTED}${COMMAND}<Step run="pull-the-plug" check="groups" says="x" />`,
])('%j is valid', (text) => {
  expect(problemsForArticle(articleSource(text))).toEqual([]);
});

test.each([
  [`${STAGED}<Step stage="seedin" says="x" />`, 'stage=', '"seeding"'],
  [`${STAGED}<Step run="suspend-and-resum" says="x" />`, 'run=', '"suspend-and-resume"'],
  [`${STAGED}${COMMAND}<Step check="mountd" says="x" />`, 'check=', '"mounted"'],
  [`${SCRIPTED}${COMMAND}<Step check="copy" says="x" />`, 'check=', 'no server can answer'],
  [`${STAGED}${COMMAND}<Step check="groups" says="x" />`, 'check=', 'no server can answer'],
  [`${STAGED}<Step check="copy" says="x" />`, 'check=', 'after a code block'],
  [`${SCRIPTED}<Step stage="seeding" says="x" />`, 'stage=', 'no named stages'],
  [`${STAGED}<Step stage="seeding" run="page-rots" says="x" />`, 'run=', 'remove one'],
  [`${STAGED}<Step at="5s" says="x" />`, 'at=', 'add run='],
  [`${STAGED}<Step run="page-rots" at="5" says="x" />`, 'at=', 'unit'],
  [`${STAGED}${COMMAND}<Step run="page-rots" from="9s" at="5s" says="x" />`, 'from=', 'up to 5s'],
  [`${STAGED}Text. <Step says="x" />`, '<Step', 'its own line'],
  ['<Step says="x" />', '<Step', 'add a <Walkthrough>'],
  ['<Walkthrough title="x" says="x" />', '<Walkthrough', 'exactly one'],
  ['<Walkthrough scenario="lcrr" title="x" says="x" />', 'scenario=', '"lcr"'],
  [STAGED + STAGED, '<Walkthrough', 'its own id'],
])('%j is reported at %s, with a fix', (text, place, fix) => {
  const source = articleSource(text);
  const lines = source.slice(0, source.lastIndexOf(place)).split('\n');
  const problems = problemsForArticle(source);
  expect(problems).toEqual([expect.stringContaining(fix)]);
  expect(problems[0]).toContain(`${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`);
});
