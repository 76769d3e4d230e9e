import { parse } from 'node-html-parser';
import { expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { annotateMentions } from '#components/annotation/mentions/annotate.ts';
import { mentionFinderFor } from '#components/annotation/mentions/phrases.ts';
import { planOf } from '#model';
import { marker, parseWithMarkers } from './support/markers.ts';

const focus = (names: string) => marker({ kind: 'focus', focus: names.split(',') });

/** Annotates one paragraph beside a simulation of a scenario. */
function annotate(scenarioId: string, html: string, servers: { id: string; name: string }[] = []) {
  const scenario = loadBuiltInScenario(scenarioId);
  const frame = runTimedActions(planOf(scenario), []).frameAt(scenario.start);
  // The heading has the figure's ID, which must not hide the figure.
  const scene = `<h2 id="a">A</h2><div class="scene"><div class="scene-text"><p>${html}</p></div><div class="scene-figure"><figure id="a"><div class="diagram-area"><div class="cluster-diagram"></div></div></figure></div></div>`;
  const { article, markers } = parseWithMarkers(scene);
  const [mentions] = annotateMentions(
    article,
    markers,
    new Map([['a', mentionFinderFor(frame, servers)]]),
  ).values();
  const paragraph = parse(article.toString()).querySelector('p');
  return {
    names: mentions?.focus ?? mentions?.names ?? [],
    focus: mentions?.focus,
    marked: paragraph?.querySelectorAll('[data-mention]').map(({ text }) => text),
    highlighted: paragraph?.querySelectorAll('[data-highlight]').map(({ text }) => text),
    linked: paragraph?.querySelector('.do')?.getAttribute('data-mention'),
    text: paragraph?.text,
  };
}

test('the first mention of each name is marked, and the text does not change', () => {
  const text = 'Outlook reaches NODE2 &amp; NODE2 reads the log\ndisk.';
  expect(annotate('scc-two-nodes', text)).toEqual({
    names: ['users', 'NODE2', 'logs'],
    marked: ['Outlook', 'NODE2', 'log\ndisk'],
    highlighted: ['Outlook'],
    text: text.replace('&amp;', '&'),
  });
});

test('a term and an inline action name their parts', () => {
  const html =
    '<a class="term" href="/glossary/#quorum-disk">Q</a> <a class="do" data-do="fail array">go</a>';
  expect(annotate('scc-two-nodes', html).names).toEqual(['quorum disk', 'array']);
});

test('an inline action stands for the part that the author chose in its text', () => {
  const html = `<a class="do" data-do="fail E">fail <span ${focus('F')} data-mention="F">another disk</span></a>`;
  expect(annotate('lcr', html).linked).toBe('F');
});

test('code, other links, the verb “logs” and parts of other designs are not mentions', () => {
  const html = 'It logs <code>NODE1</code>, <a href="/x/">NODE2</a> and the copy queue.';
  expect(annotate('scc-two-nodes', html).names).toEqual([]);
});

test('the longest phrase wins', () => {
  expect(annotate('lcr', 'The replay queue length.').names).toEqual(['replay queue']);
});

test('a paragraph with more than five different names has no focus', () => {
  const five = 'NODE1, the active node, NODE2, users, the array and the backup';
  expect(annotate('scc-two-nodes', five).names).toHaveLength(6);
  expect(annotate('scc-two-nodes', `${five} and the quorum disk`).names).toEqual([]);
});

test('the author’s choice replaces the names in the text', () => {
  const html = `NODE1 and NODE2.<span ${focus('NODE2,array')}></span>`;
  expect(annotate('scc-two-nodes', html)).toMatchObject({
    names: ['NODE2', 'array'],
    marked: ['NODE1', 'NODE2'],
    highlighted: ['NODE2'],
  });
});

test.each([
  [`NODE1, NODE2, users<span ${focus('users,NODE2,NODE1')}></span>`, ['NODE2', 'users']],
  [`NODE1<span ${focus('none')}></span>`, []],
  [`NODE1 is <span ${focus('NODE1')} data-mention="NODE1">the owner</span>`, ['the owner']],
  ['<a class="do" data-do="fail E">fail the database disk</a>', []],
  ['<a class="do" data-do="fail E">Fail</a> the database disk', ['database disk']],
])('%s highlights %j', (html, words) => {
  expect(annotate('scc-two-nodes', html).highlighted).toEqual(words);
});

test('a server’s name is a mention of that server, unless it is another server’s ID', () => {
  const servers = [
    { id: 'NODE1', name: 'York (A)' },
    { id: 'NODE2', name: 'NODE1' },
  ];
  expect(annotate('scc-two-nodes', 'York (A) stops.', servers).names).toEqual(['NODE1']);
  expect(annotate('scc-two-nodes', 'NODE1 stops.', servers).names).toEqual(['NODE1']);
});

test.each(['A new version of a driver crashes SQL1.', 'You need permission to see the lease.'])(
  'the words of "%s" move the highlighter, but choose no picture',
  (text) => {
    const { focus: chosen, highlighted } = annotate('ag-three-replicas', text);
    expect(chosen).toBeUndefined();
    expect(highlighted).toHaveLength(1);
    expect(annotate('ag-three-replicas', `<span ${focus('vote')}></span>${text}`).focus).toEqual([
      'vote',
    ]);
  },
);
