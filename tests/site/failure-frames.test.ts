import { assert, expect, test } from 'vitest';
import { cuesOf, loadReferencedScenario } from '#authoring';
import {
  addBuildUpStills,
  addFailureFrames,
} from '#components/annotation/failure-frames/add-frames.ts';
import {
  frameContentOf,
  playableStateOf,
} from '#components/annotation/failure-frames/frame-content.ts';
import { MINUTE, planOf } from '#model';
import { endingAt } from '#presentation';
import { tableOf } from '../authoring/support/table.ts';
import { marker, parseWithMarkers } from './support/markers.ts';

const scenario = 'lcr';
const plan = planOf(loadReferencedScenario({ scenario }));
const LOG_DISK = 'log-disk-dies';
const POWER = 'power-fails';
const HEADING = '<h2>Heading</h2>';

function cueOfTag(name: string, tag: string) {
  const table = tableOf(`${tag}\n\n<Simulation scenario="${name}" />`);
  const [cue] = table.tags.flatMap((each) => cuesOf(each, table));
  assert(cue);
  return cue;
}
const state = (run: string, cue: object) =>
  marker({ ...cueOfTag(scenario, `<Show run="${run}" />`), figure: 'first', ...cue });
const action = (run: string, diagram = '', figure = 'first') =>
  `<p><a ${state(run, { kind: 'action', diagram, figure })}>Fail</a></p>`;
const shown = (attributes: string) =>
  `<p ${marker({ ...cueOfTag(scenario, `<Show run="${POWER}" at="end" ${attributes} />`), figure: 'first' })}></p>`;
const quiz = (run: string) => `<div class="predict" ${state(run, { kind: 'quiz' })}></div>`;
const scene = (id: string, text: string, className = '') =>
  `<div class="scene ${className}"><div class="scene-figure"><figure class="simulation-figure" id="${id}"><section data-simulation="${id}" data-withheld="queues"></section></figure></div><div class="scene-text">${text}</div></div>`;

function addFrames(html: string, ownPlan = plan) {
  const { article, markers } = parseWithMarkers(html);
  const links = addFailureFrames(
    article,
    markers,
    new Map(['first', 'second'].map((id) => [id, ownPlan])),
  );
  return { article, runs: links.toReversed().map(({ cue }) => cue.play?.script) };
}
const build = (html: string) => addFrames(html).article;

test.each([
  ['the first run of a section', [HEADING, action(LOG_DISK), action(POWER)], [LOG_DISK]],
  ['nothing in the introduction', [action(LOG_DISK)], []],
  [
    'each run once',
    [HEADING, action(POWER), HEADING, action(POWER), action(LOG_DISK)],
    [POWER, LOG_DISK],
  ],
  [
    'nothing beside another picture',
    [HEADING, action(POWER), '<div class="static-diagram"></div>'],
    [],
  ],
  ['the author’s choice', [HEADING, action(LOG_DISK), action(POWER, 'inline')], [POWER]],
  [
    'no run that the author leaves out',
    [HEADING, action(POWER, 'none'), HEADING, action(POWER)],
    [],
  ],
  ['the run of a <Show>', [HEADING, shown('')], [POWER]],
  ['no run of a <Show> that the author leaves out', [HEADING, shown('diagram="none"')], []],
])('frames show %s', (_, blocks, runs) => {
  expect(addFrames(scene('first', blocks.join(''))).runs).toEqual(runs);
});

test.each(['', HEADING])('a frame comes after the quiz that it answers %s', (between) => {
  const article = build(scene('first', HEADING + action(LOG_DISK) + between + quiz(LOG_DISK)));
  expect(article.querySelectorAll('.failure-frame')).toHaveLength(1);
  expect(article.querySelectorAll('.predict + .failure-frame')).toHaveLength(1);
});

test.each([
  ['fail E', 'lose-the-database-disk'],
  ['fail e', 'lose-the-database-disk'],
  ['fail L', undefined],
])('a link to "%s" and its frame play the same run', (text, expected) => {
  const oneServer = planOf(loadReferencedScenario({ scenario: 'one-server' }));
  const cue = cueOfTag('one-server', `<Do action="${text}">Fail</Do>`);
  const link = `<p><a ${marker({ ...cue, figure: 'first' })}>Fail</a></p>`;
  expect(cue.play?.script).toBe(expected);
  expect(addFrames(scene('first', HEADING + link), oneServer).runs).toEqual([expected]);
});

test('a frame withholds a layer until the text has revealed it', () => {
  const text = `${HEADING}${action(POWER)}${HEADING}<p ${marker({ reveals: ['queues'] })}></p>${action(LOG_DISK)}`;
  const frames = build(scene('first', text)).querySelectorAll('.failure-frame .cluster-diagram');
  expect(frames.map((frame) => frame.getAttribute('data-withheld'))).toEqual(['queues', undefined]);
});

test('a paragraph that hides or reveals layers gets a still of them, unless it has a frame', () => {
  const atRest = { figure: 'first', state: { actions: [], at: plan.scenario.start } };
  const show = (cue: object) => `<p><span ${marker({ ...atRest, ...cue })}></span></p>`;
  const text = [
    HEADING,
    show({ hides: ['logs', 'transport'] }),
    show({}),
    show({ reveals: ['logs'] }),
    `<p><a ${state(POWER, { kind: 'action', reveals: ['queues'] })}>Fail</a></p>`,
  ];
  const { article, markers } = parseWithMarkers(scene('first', text.join('')));
  for (const add of [addFailureFrames, addBuildUpStills])
    add(article, markers, new Map([['first', plan]]));
  const stills = article.querySelectorAll('p + .build-up .cluster-diagram');
  expect(stills.map((still) => still.getAttribute('data-withheld'))).toEqual([
    'queues logs transport',
    'queues transport',
  ]);
  expect(article.querySelectorAll('.failure-frame')).toHaveLength(1);
});

test('a frame replaces a repeated player, unless the player poses a quiz', () => {
  const replaced = (text: string, className: string) =>
    build(scene('first', HEADING + action(POWER)) + scene('second', HEADING + text, className))
      .querySelectorAll('[data-replaced]')
      .map(({ id }) => id);
  expect(replaced(action(LOG_DISK, '', 'second'), '')).toEqual(['second']);
  expect(replaced(action(LOG_DISK, '', 'second'), 'has-opening-quiz')).toEqual([]);
  expect(replaced('', '')).toEqual([]);
});

test('the diagrams of a paragraph follow it, in order', () => {
  const diagram = (id: string) => `<div class="step-diagram" id="${id}"></div>`;
  const text = `<p id="text">Text${diagram('one')}${diagram('two')}</p>`;
  const article = build(scene('first', text));
  const blocks = article.querySelectorAll('.scene-text > *');
  expect(blocks.map(({ id }) => id)).toEqual(['text', 'one', 'two']);
});

test('a frame stays with the list item that names its run', () => {
  const article = build(
    scene('first', `${HEADING}<ul><li>${action(POWER)}</li><li>Other</li></ul>`),
  );
  expect(article.querySelectorAll('li:first-child > .failure-frame')).toHaveLength(1);
});

test.each([
  { scenario: 'all-faults-scc', run: 'array-away', at: '2h' },
  { scenario: 'lcr', run: 'loose-cable-and-patience', at: '5m' },
])(
  'a frame of the outage in $run has the caption of the outage, not of the repair',
  (reference) => {
    const cue = cueOfTag(
      reference.scenario,
      `<Show run="${reference.run}" at="${reference.at}" />`,
    );
    const shown = playableStateOf(cue, planOf(loadReferencedScenario(reference)));
    if (!shown) throw new Error('The run cannot be played');
    const { frame, result } = frameContentOf(shown, [], []);
    expect(frame.service).toBe('down');
    expect(endingAt(shown.run, shown.at)).toMatchObject({ state: 'down', headline: result });
  },
);

test('the steps of one run get a frame of the outage, at the moment that the stage shows', () => {
  const name = 'scc-two-nodes';
  const ownPlan = planOf(loadReferencedScenario({ scenario: name }));
  const actions = ['0s cut private', '12m fail array', '25m power-off NODE2'];
  const tries = ownPlan.scenario.tries.map((script) => ({ ...script, id: 'steps', do: actions }));
  const stepPlan = planOf({ ...ownPlan.scenario, tries: tries.slice(0, 1) });
  const steps = [
    { at: 1, until: 12 },
    { from: 12, at: 20, until: 25 },
    { from: 25, at: 26 },
  ].map(({ from, at, until }) => ({
    kind: 'action' as const,
    figure: 'first',
    state: { actions, at: ownPlan.scenario.start + at * MINUTE },
    play: { script: 'steps', from: from && from * MINUTE, until: until && until * MINUTE },
  }));
  const text = steps.map((cue) => `${HEADING}<p><a ${marker(cue)}>Fail</a></p>`).join('');
  const { article } = addFrames(scene('first', text), stepPlan);
  const tones = article.querySelectorAll('.static-status').map((band) => band.attrs['data-tone']);
  expect(tones).toEqual(['online', 'failed']);
  for (const cue of steps)
    expect(playableStateOf(cue, stepPlan)).toMatchObject({ at: cue.state.at, stop: cue.state.at });
});
