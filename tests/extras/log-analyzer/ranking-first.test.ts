import { expect, test } from 'vitest';
import { SAMPLE_LOG } from '#components/extras/log-analyzer/sample-log.ts';
import { analyze } from './support/analyze.ts';

test('a cause that explains every finding comes before them', { tags: 'content' }, () => {
  expect(analyze(SAMPLE_LOG).isRankingFirst).toBe(true);
});

test.each([
  ['states a cause', `${SAMPLE_LOG}\n2026-09-14 04:05:10,NODE1,FailoverClustering,1570,Failed.`],
  ['fits several causes equally', SAMPLE_LOG.replace(/.*1562.*\n/, '')],
])('the findings come first if the log %s', (_, log) => {
  expect(analyze(log).isRankingFirst).toBe(false);
});
