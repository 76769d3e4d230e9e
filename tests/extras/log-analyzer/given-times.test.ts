import { expect, test } from 'vitest';
import { formatEventTimes, isEventId } from '#log-analyzer';
import given from './log-time-cases.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

test.each(given.cases)('the events have the expected times and nodes: $form', (expected) => {
  const { eventIds, timeline, warnings } = analyze(expected.paste);
  const events = eventIds.filter(isEventId).map((id) => ({
    id,
    entries: formatEventTimes(timeline, id).map((entry) => entry.replace('logged by', 'by')),
  }));
  expect(events).toEqual(expected.events);
  expect(warnings).toMatch(expected.mustWarn ?? /^$/);
  expect(eventIds.includes('split')).toBe(expected.diagnosis !== undefined);
});
