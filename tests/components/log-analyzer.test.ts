import { fireEvent } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FollowUpQuestions } from '#components/log-analyzer/FollowUpQuestions.tsx';
import { initLogAnalyzer } from '#components/log-analyzer/log-analyzer.ts';

/** Opens the elements that the analyser needs with a lookup in the URL, and returns the field. */
function openLookup(): HTMLTextAreaElement {
  history.replaceState(null, '', '#events=1135');
  const panels =
    'add-files added findings matched-events answers other-product times search-results';
  document.body.innerHTML = `<div class="log">
    <textarea></textarea><input type="file">
    ${panels.replaceAll(/\S+/g, '<div class="$&"></div>')}
    <div class="possible-causes"><p class="caveat"></p><div class="causes"></div><button></button><a></a></div>
  </div>`;
  initLogAnalyzer();
  return document.querySelector('textarea') as HTMLTextAreaElement;
}

vi.mock('#components/log-analyzer/site-search.tsx', () => ({ searchSite: () => undefined }));
vi.mock('#components/log-analyzer/FollowUpQuestions.tsx', () => ({
  FollowUpQuestions: vi.fn<() => null>(() => null),
}));

beforeEach(() => {
  vi.useFakeTimers();
  // Keeps the analyser of one test from reacting to the URL of the next.
  vi.spyOn(window, 'addEventListener').mockImplementation(() => undefined);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('a lookup stays in the URL until the reader edits the text', () => {
  const field = openLookup();
  expect([field.value, location.hash]).toEqual(['1135', '#events=1135']);
  fireEvent.input(field, { target: { value: '1177' } });
  expect(location.hash).toBe('');
});

test('adding a log removes the lookup from the URL', () => {
  openLookup().dispatchEvent(new InputEvent('beforeinput', { data: 'a line\n'.repeat(15_000) }));
  expect(location.hash).toBe('');
});

test('answers about a lookup are kept if text is added, and cleared if it is replaced', () => {
  const questions = () => vi.mocked(FollowUpQuestions).mock.lastCall?.[0];
  const answersAfterEntering = (value: string) => {
    const field = openLookup();
    questions()?.onAnswer({ label: 'Yes', yes: ['1177'] });
    fireEvent.input(field, { target: { value } });
    vi.runOnlyPendingTimers();
    return questions()?.answerLabels;
  };
  expect(answersAfterEntering('1135 1069')).toHaveLength(1);
  expect(answersAfterEntering('9518')).toEqual([]);
});
