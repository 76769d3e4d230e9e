import { expect, test } from 'vitest';
import { frameOfSimulationState, linkToSimulationState } from '#authoring';
import { articleSource, problemsForArticle } from './support/content.ts';

const scenario = 'scc-two-nodes';
const SIMULATION = `<Simulation scenario="${scenario}" caption="Two nodes." />`;
/** Returns the link without its scenario name and version. */
const encodedStateOf = (state: object): string =>
  linkToSimulationState({ scenario, ...state }).replace(/^[^;]*;/, '');

test('a state without a run or actions is the initial state', () => {
  expect(encodedStateOf({})).toBe('at=60200');
});

test('the time is counted from the first action', () => {
  expect(encodedStateOf({ run: 'pull-the-plug', at: '25s' })).toBe(
    'at=85200;do=60200:power-off+NODE1',
  );
  expect(encodedStateOf({ do: '0s power-off NODE1', at: '25s' })).toBe(
    'at=85200;do=60200:power-off+NODE1',
  );
});

test('the default time of a failover run is the takeover, and "end" is later', () => {
  const msAfterFirstAction = (at?: string): number =>
    Number(/at=(\d+)/.exec(encodedStateOf({ run: 'pull-the-plug', at }))?.[1]) - 60_200;
  expect(msAfterFirstAction()).toBe(19_709);
  expect(msAfterFirstAction('end')).toBeGreaterThan(45_000);
});

test.each([
  ['run="pull-the-plugg"', /no "try" entry named "pull-the-plugg"; did you mean/],
  ['do="0s hang NODE1, 5s wake NODE9"', /NODE9/],
  ['do="0s hang NODE1" run="pull-the-plug"', /remove one/],
  ['run="pull-the-plug" at="25"', /unit/],
  ['reveal="logs, queue"', /no layer "queue"; did you mean "queues"/],
  ['focus="NODE1, quorum disc"', /no part "quorum disc"; did you mean "quorum disk"/],
  ['simulation="other"', /no simulation "other"/],
])('<Show %s /> is reported with its line', (attributes, message) => {
  const problems = problemsForArticle(
    articleSource(`${SIMULATION}\n\nText.<Show ${attributes} />`),
  );
  expect(problems).toEqual([expect.stringMatching(message)]);
  expect(problems[0]).toMatch(/\b10:\d+/);
});

test.each([
  ['until="5"', [/unit/]],
  ['from="2m" until="1m"', [/make "until" later than 2m/]],
  ['from="1m" until="2m"', []],
])('the playback limits %s are checked', (attributes, messages) => {
  const text = `${SIMULATION}\n\nNow <Do action="power-off NODE1" ${attributes}>act</Do>.`;
  expect(problemsForArticle(articleSource(text))).toEqual(
    messages.map((message) => expect.stringMatching(message)),
  );
});

test('"recovered" is the moment when the clients have reconnected, and needs an outage that ends', () => {
  const state = { scenario: 'ccr-handoff', at: 'recovered' };
  const { frame } = frameOfSimulationState({ ...state, run: 'move-it' });
  expect(frame).toMatchObject({ service: 'online', owner: 'NODE2' });
  expect(frame.clients.connected).toBe(frame.clients.count);
  expect(() => encodedStateOf(state)).toThrow(/needs an outage that ends.*use "end"/);
  const text = `${SIMULATION}\n\nText.<Show run="pull-the-plug" at="recovered" />`;
  expect(problemsForArticle(articleSource(text))).toEqual([]);
});
