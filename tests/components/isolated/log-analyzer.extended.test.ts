import { fireEvent } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { FollowUpQuestions } from '#components/extras/log-analyzer/FollowUpQuestions.tsx';
import { initLogAnalyzer } from '#components/extras/log-analyzer/log-analyzer.ts';

/** Opens the elements that the analyser needs with a lookup in the URL, and returns the field. */
function openLookup(): HTMLTextAreaElement {
  history.replaceState(null, '', '#events=1135');
  const panels =
    'look-up views back-link log-results example-player add-files added findings effects matched-events answers other-product times follow-up search-results';
  document.body.innerHTML = `<div class="troubleshoot">
    <textarea></textarea><input type="file">
    ${panels.replaceAll(/\S+/g, '<div class="$&"></div>')}
    <div class="possible-causes"><p class="caveat"></p><div class="causes"></div><button></button><a></a></div>
    <dl><div id="event-1135"><dt>1135</dt><dd class="event-meaning">A node was removed.</dd></div></dl>
  </div>`;
  initLogAnalyzer();
  return document.querySelector('textarea') as HTMLTextAreaElement;
}

vi.mock('#components/extras/log-analyzer/site-search.tsx', () => ({ searchSite: () => undefined }));
vi.mock('#components/extras/log-analyzer/FollowUpQuestions.tsx', () => ({
  FollowUpQuestions: vi.fn<() => null>(() => null),
}));

beforeEach(() => {
  vi.useFakeTimers();
  // Keeps the analyser of one test from reacting to the URL of the next.
  vi.spyOn(window, 'addEventListener').mockImplementation(() => undefined);
});

test('a lookup stays in the URL until the reader edits the text', () => {
  const field = openLookup();
  expect([field.value, location.hash]).toEqual(['1135', '#events=1135']);
  fireEvent.input(field, { target: { value: '1177' } });
  expect(location.hash).toBe('#results');
});

test('adding a log removes the lookup from the URL', () => {
  openLookup().dispatchEvent(new InputEvent('beforeinput', { data: 'a line\n'.repeat(15_000) }));
  expect(location.hash).toBe('#results');
});

test('answers about a lookup are kept if text is added, and cleared if it is replaced', () => {
  const questions = () => vi.mocked(FollowUpQuestions).mock.lastCall?.[0];
  const answersAfterEntering = (value: string) => {
    const field = openLookup();
    questions()?.onAnswer({ label: 'Yes', confirmed: ['1177'] });
    fireEvent.input(field, { target: { value } });
    vi.runOnlyPendingTimers();
    return questions()?.answerLabels;
  };
  expect(answersAfterEntering('1135 1069')).toHaveLength(1);
  expect(answersAfterEntering('9518')).toEqual([]);
});

test.each([
  ['insertFromPaste', ''],
  ['insertFromDrop', '1135'],
])('a long log from %s leaves "%s" of the selected text', (inputType, remaining) => {
  const field = openLookup();
  field.select();
  field.dispatchEvent(
    new InputEvent('beforeinput', { inputType, data: 'a line\n'.repeat(15_000) }),
  );
  expect(field.value).toBe(remaining);
});

test('the link to the event IDs is copied instead of followed, and hidden without IDs', async () => {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const field = openLookup();
  const link = document.querySelector('a') as HTMLAnchorElement;
  const enter = async (value: string) => {
    fireEvent.input(field, { target: { value } });
    await vi.runOnlyPendingTimersAsync();
  };
  await enter('Event ID: 1135');
  expect(fireEvent.click(link)).toBe(false);
  await vi.runOnlyPendingTimersAsync();
  expect(writeText.mock.lastCall?.[0]).toMatch(/#events=1135$/);
  expect([link.textContent, link.hidden, location.hash]).toEqual([
    'Link copied',
    false,
    '#results',
  ]);

  writeText.mockRejectedValue(new Error('blocked'));
  fireEvent.click(link);
  await vi.runOnlyPendingTimersAsync();
  expect(link.textContent).toBe(`Copy this link manually: ${link.href}`);

  await enter('diagnostics heartbeat is lost');
  expect(link.hidden).toBe(true);
});

/** Enters text in the analyser's field, and returns a function that reads the text of a panel. */
function enterText(value: string): (selector: string) => string | undefined {
  fireEvent.input(openLookup(), { target: { value } });
  vi.runOnlyPendingTimers();
  return (selector) => document.querySelector(selector)?.textContent;
}

test('a failed copy links to those of its procedures that the site has', () => {
  const field = openLookup();
  const href = '/base/articles/managing-local-continuous-replication/#reseed-the-passive-copy';
  document.body.insertAdjacentHTML(
    'beforeend',
    `<p class="known-cause"><a href="${href}"></a></p>`,
  );
  fireEvent.input(field, { target: { value: 'Name : SG1\nSummaryCopyStatus : Failed' } });
  vi.runOnlyPendingTimers();
  const links = document.querySelectorAll<HTMLAnchorElement>('.stated .procedure a');
  expect([...links].map(({ pathname, hash }) => pathname + hash)).toEqual([href]);
});

test('a typed number is not quoted as a log', () => {
  const textOf = enterText('823');
  expect(textOf('.stated .aside')).toBe('Result for “823”');
  expect(textOf('.stated blockquote')).toBeUndefined();
});

test('an event that is recognised from its message shows its ID as inferred', () => {
  const textOf = enterText('2026/11/01-10:54:13.783 WARN  [NETWORK] Lost connection to node N2');
  expect(textOf('#event-1135 dt')).toBe('1135 (inferred)');
});

test('a warning precedes the events if the time zone of one log is unknown', () => {
  const clusterLog = '2026/11/01-10:54:13.783 WARN  [NETWORK] Lost connection to node N2';
  const errorLog = '2026-11-01 02:54:02.78 spid69s     Error: 35206, Severity: 16, State: 1.';
  expect(enterText(`${clusterLog}\n${errorLog}`)('.findings')).toContain('may be out of order');
  expect(enterText(clusterLog)('.findings')).not.toContain('may be out of order');
});

test.each([
  ['Dec 14 03:12:01 node1 corosync[2112]: [QUORUM] Members[3]: 1 2 3', false],
  ['2026-11-01 02:54:02.78 Logon       Error: 18456, Severity: 14, State: 38.', false],
  ['corosync[2112]: [QUORUM] Members[3]: 1 2 3', false],
  ['corosync restarted a node at 3:12', true],
])('the site is searched for %j: %s', (text, isSearched) => {
  enterText(text);
  expect(document.querySelector<HTMLElement>('.search-results')?.hidden).toBe(!isSearched);
});
