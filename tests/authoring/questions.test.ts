import { expect, test } from 'vitest';
import { readQuestions } from '#authoring';
import { articleSource, createTempContent, problemsForFiles } from './support/content.ts';

const filesWith = (questions: string): Record<string, string> => ({
  'content/articles/a.mdx': articleSource('## Quorum', 'movedAnchors:\n  votes: quorum\n'),
  'content/questions.yaml': questions,
});

test.each([
  ['/articles/a/#quorum:\n  - Why?\n  - How?\n', { 'articles/a/#quorum': ['Why?', 'How?'] }],
  ['# None yet\n', {}],
])('the questions file %j is read', (text, byUrl) => {
  expect(readQuestions(createTempContent(filesWith(text))).byUrl).toEqual(byUrl);
  expect(problemsForFiles(filesWith(text))).toEqual([]);
});

test.each([
  ['deleted article', '/articles/gone/'],
  ['deleted heading', '/articles/a/#gone'],
  ['renamed heading', '/articles/a/#votes'],
])('a question for a %s gets a warning', (_, url) => {
  expect(problemsForFiles(filesWith(`${url}:\n  - Why?\n`))).toEqual([
    expect.stringContaining('questions.yaml:1:1: warning:'),
  ]);
});

test.each([
  ['- Why?\n', '1:1'],
  ['articles/a/:\n  - Why?\n', '1:1'],
  ['/articles/a/: Why?\n', '1:1'],
  ['/articles/a/:\n  - Quorum: why?\n', '2:5'],
])('the mistake in %j is reported at %s', (text, position) => {
  expect(problemsForFiles(filesWith(text))).toEqual([
    expect.stringContaining(`questions.yaml:${position}: expected`),
  ]);
});
