import { expect, test } from 'vitest';
import { listOtherNumbers, parseLog, STATED_CAUSES } from '#log-analyzer';
import { analyze, knowledgeBase } from './support/analyze.ts';

test.each(["what's event 823", 'what’s event 823'])('%j is answered as a lookup', (text) => {
  expect(analyze(text).statedSlugs).toEqual(analyze('what is event 823').statedSlugs);
});

test.each([
  ['on separate lines', '1135\r\n1177\n'],
  ['in a long list', '1135, 1177 '.repeat(30)],
])('event IDs %s are looked up', (_how, text) => {
  expect(analyze(text).eventIds).toEqual(['1135', '1177']);
});

test('a message with a quoted name is not a lookup', () => {
  expect(parseLog("Cluster node 'N2' was removed").isTyped).toBe(false);
});

test('the numbers that only a stated cause explains are listed', () => {
  const numbers = Object.values(STATED_CAUSES).flatMap((cause) =>
    listOtherNumbers(cause, (id) => knowledgeBase.meaning(id) !== undefined),
  );
  expect(numbers).toEqual(expect.arrayContaining(['error 823', 'error 1418', 'event 1090']));
  expect(numbers).not.toContain('event 1177');
});

test.each(['Event ID: 1135, 1177', 'Event ID: 1135 and 1177'])('%j looks up both IDs', (text) => {
  expect(analyze(text).eventIds).toEqual(['1135', '1177']);
});

test.each([
  ['1561', 'shut-down-one-by-one'],
  ['5398', 'cluster-does-not-start'],
])('%s suggests the symptom that mentions it', { tags: 'content' }, (text, slug) => {
  expect(analyze(text)).toMatchObject({ slugs: [slug], notes: [] });
});

test.each([
  ['Msg 976', '976'],
  ['Error: 976, Severity: 14, State: 1.', '976'],
  ['1641', '1641'],
  ['1676', '1676'],
])('%j is described by the event ID table', (text, id) => {
  expect(analyze(text)).toMatchObject({ eventIds: [id], statedSlugs: [] });
});

test('the note about an event without a simulation does not deny its usual cause', () => {
  expect(analyze('5120').notes).toEqual(['The simulations on this page do not cover event 5120.']);
});

test('every database engine error can be looked up by its number alone', () => {
  for (const [slug, { eseErrors = {} }] of Object.entries(STATED_CAUSES))
    for (const error of Object.values(eseErrors))
      expect(analyze(String(error))).toMatchObject({ statedSlugs: [slug], notes: [] });
});
