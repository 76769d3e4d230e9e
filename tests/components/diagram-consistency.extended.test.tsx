// Checks that diagrams agree with their own labels and with the model, in random runs.
import { render } from 'preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { formatAction, parseAction, worldAt, type Run } from '#model';
import { narrateRun, type Frame, type NarratedRun } from '#presentation';
import { faultRun } from '../model/sweep/faults.ts';
import { SCENARIO_OF_EACH_LAYOUT } from './support/diagram-frames.ts';
import { findTrafficProblems } from './support/traffic-problems.ts';

const SEED = Number(process.env['PROPERTY_SEED'] ?? 1);
const RUNS_PER_SCENARIO = 5;

/** Returns two or three faults and their repairs. Every other run also activates a passive copy. */
function randomRun(scenario: string, runNumber: number): Run {
  const { plan, actions } = faultRun(SEED, runNumber, scenario);
  const [copy] = plan.copies;
  if (!copy || runNumber % 2 === 0) return { plan, actions };
  const action = parseAction(plan, `activate-copy ${copy.id}`);
  return { plan, actions: actions.toSpliced(2, 0, { at: actions[1]?.at ?? 0, action }) };
}

function findWrongUserColours(diagram: Element): readonly string[] {
  const label = diagram.querySelector('.user-group b')?.textContent ?? '';
  const [hasOffline, hasOnline] = ['.offline-users', ':not(.offline-users)'].map((kind) =>
    Boolean(diagram.querySelector(`.user-group path${kind}`)?.getAttribute('d')),
  );
  const isMixed = / of |Some/.test(label);
  const isDown = !isMixed && /offline|cannot|reconnecting/.test(label);
  return hasOnline === !isDown && hasOffline === (isDown || isMixed) ? [] : [`colour of ${label}`];
}

function findBrokenLabels(diagram: Element): readonly string[] {
  return [...diagram.querySelectorAll('*')]
    .flatMap((element) => [
      [...element.childNodes].map((node) => (node instanceof Text ? node.data : '|')).join(''),
      ...[...element.attributes].filter(({ name }) => name !== 'class').map(({ value }) => value),
    ])
    .filter((text) => /\b([a-z]{2,}) \1\b/i.test(text) || /[Uu]ndefined|NaN|Infinity/.test(text));
}

/** Lists the logs that are drawn as lost, or those that are drawn as readable, by disk and number. */
const logsIn = ({ copy }: Frame, states: readonly string[]): readonly string[] =>
  copy?.logShipping.sides.flatMap(({ logDisk, logs }) =>
    logs.filter(({ state }) => states.includes(state)).map(({ log }) => `${logDisk.id} ${log}`),
  ) ?? [];

function findProblems(run: NarratedRun): readonly string[] {
  // After an activation, new logs take the numbers of lost ones. They reach the old copy when it
  // discards its own logs, or becomes active again.
  const numbersReusedAt =
    run.execution.occurrences.filter(({ kind }) =>
      ['copy-activated', 'tail-discarded'].includes(kind),
    )[1]?.at ?? Infinity;
  const diagram = document.createElement('div');
  const lostLogs = new Set<string>();
  let lostMail = 0;
  const problems = [...new Set(run.timeline.captions.map(({ at }) => at))].flatMap((at) => {
    const frame = run.frameAt(at);
    render(<Diagram frame={frame} isLive />, diagram);
    if (at >= numbersReusedAt) lostLogs.clear();
    for (const log of logsIn(frame, ['lost'])) lostLogs.add(log);
    const returned = logsIn(frame, ['safe', 'at-risk', 'current']).filter((log) =>
      lostLogs.has(log),
    );
    const hasMailReturned = (frame.mail?.lost ?? 0) < lostMail;
    lostMail = frame.mail?.lost ?? 0;
    return [
      ...findWrongUserColours(diagram),
      ...findBrokenLabels(diagram),
      ...findTrafficProblems(diagram, frame, run.execution.run.plan, worldAt(run.execution, at)),
      ...returned.map((log) => `lost log ${log} is back`),
      ...(hasMailReturned ? ['lost mail is back'] : []),
    ].map((problem) => `${problem} at ${at} ms`);
  });
  render(null, diagram);
  return problems;
}

test.each([...SCENARIO_OF_EACH_LAYOUT, 'two-of-each'])(
  'in random runs of %s, traffic follows the model, the users match their label, lost data stays lost and no label is broken',
  (scenario) => {
    const failures = Array.from({ length: RUNS_PER_SCENARIO }, (_, runNumber) => {
      const run = randomRun(scenario, runNumber);
      const [problem] = findProblems(narrateRun(run));
      const actions = run.actions.map(({ at, action }) => `${at}ms ${formatAction(action)}`);
      return problem ? [`${problem}: ${actions.join(', ')}`] : [];
    });
    expect(failures.flat()).toEqual([]);
  },
);
