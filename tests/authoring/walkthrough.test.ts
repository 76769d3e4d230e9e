import { expect, test } from 'vitest';
import { articleSource, problemsForArticle, problemsForFiles } from './support/content.ts';

const STAGED = '<Walkthrough stages="lcr" title="x" says="x" />\n\n';
const SCRIPTED = '<Walkthrough scenario="scc-two-nodes" id="scc" title="x" says="x" />\n\n';
const COMMAND = '```powershell\nGet-Thing\n```\n\n';

test.each([
  `${STAGED}[A link](#walkthrough).\n\n<Step stage="seeding" still="true" says="x" />`,
  `${STAGED}${COMMAND}<Step run="suspend-and-resume" from="0s" at="end" says="x" />`,
  `${STAGED}${SCRIPTED}${COMMAND}<Step run="pull-the-plug" check="groups" says="x" />`,
  `${SCRIPTED}<Step run="pull-the-plug" from="0s" check="server-status" says="x" />`,
])('%j is valid', (text) => {
  expect(problemsForArticle(articleSource(text))).toEqual([]);
});

test.each([
  [`${STAGED}<Step stage="seedin" says="x" />`, 'stage=', '"seeding"'],
  [`${STAGED}<Step run="suspend-and-resum" says="x" />`, 'run=', '"suspend-and-resume"'],
  [`${STAGED}${COMMAND}<Step check="mountd" says="x" />`, 'check=', '"mounted"'],
  [
    `${SCRIPTED}${COMMAND}<Step check="copy" says="x" />`,
    'check=',
    'nodes, groups, interfaces, server-status',
  ],
  [`${STAGED}${COMMAND}<Step check="groups" says="x" />`, 'check=', '"copy" or "mounted"'],
  [`${SCRIPTED}<Step stage="seeding" says="x" />`, 'stage=', 'no named stages'],
  [`${STAGED}<Step stage="seeding" run="page-rots" says="x" />`, 'run=', 'remove one'],
  [`${STAGED}<Step at="5s" says="x" />`, 'at=', 'add run='],
  [`${STAGED}<Step run="page-rots" at="5" says="x" />`, 'at=', 'unit'],
  [
    `${STAGED}${COMMAND}<Step run="page-rots" from="9s" at="5s" says="x" />`,
    'from=',
    'later than 9s',
  ],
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

const YORK = `title: York
version: 1
extends: scc-base
nodes: [{ id: NODE1, name: YORK-A }]
try: [{ id: patch, label: Patch, do: [1m move EXMBX, 4m pause-node YORK-A, 5m restart YORK-A] }]`;

test.each([
  [['from="0s" at="2m"', 'from="3m" at="239s"', 'from="4m"'], /^$/],
  [['from="3m" at="3m"', 'at="3m"', 'from="4m"'], /^$/],
  [['from="0s"', 'from="0s" at="1m"'], /^$/],
  [['from="2m" at="3m"'], /^$/],
  [['from="3m" at="4m"'], /:10:29: the diagram.*restart YORK-A.*at="239s"/],
  [['from="3m"', 'from="4m"'], /:10:19: the diagram.*at="239s"/],
  [['at="4m"', 'from="4m"'], /:10:19: the diagram.*at="239s"/],
  [['from="1m" at="2m"'], /:10:19: Simulate.*from="3m" \(pause-node YORK-A/],
])('steps with the times %j give the error %s', (times, error) => {
  const tags = [
    '<Walkthrough scenario="york" title="x" says="x" />',
    ...times.map((time) => `<Step run="patch" ${time} says="x" />`),
  ];
  expect(
    problemsForFiles({
      'content/scenarios/york.yaml': YORK,
      'content/articles/a.mdx': articleSource(tags.join('\n\n')),
    }).join(),
  ).toMatch(error);
});
