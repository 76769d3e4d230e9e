import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf, sentence, type Scenario } from '#model';
import { keyMomentsOf, narrateRun } from '#presentation';
import { headlineOf } from '../../../src/player/presentation/narration/event-messages.ts';
import { followButton, playFrom } from './support/playthrough.ts';
import { SAMPLE_RUNS } from './support/sample-runs.ts';

const plan = planOf(
  JSON.parse(JSON.stringify(loadScenario('scc-two-nodes')).replaceAll('NODE', 'sql0')) as Scenario,
);

test.each([
  ['sql02 took over', 'sql02 took over.'],
  ['sql01’s cable failed', 'sql01’s cable failed.'],
  ['sql01, sql02 and the witness failed', 'sql01, sql02 and the witness failed.'],
  ['private networks carry heartbeats', 'Private networks carry heartbeats.'],
  ['the array failed', 'The array failed.'],
])('"%s" becomes "%s"', (clause, expected) => {
  expect(sentence(plan, clause)).toBe(expected);
});

test.each(['power-off sql01', 'hang sql02', 'cut sql01.public'])(
  'after "%s", no text capitalises a server’s name',
  (action) => {
    const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: [`0s ${action}`] }) });
    const stops = followButton(playFrom({ run, at: plan.scenario.start }));
    const text = JSON.stringify(
      stops.map((stop) => [
        stop.ending,
        keyMomentsOf(stop.run, { from: 0, until: stop.at }),
        stop.run.frameAt(stop.at),
      ]),
    );
    expect(new Set(text.match(/sql0/gi))).toEqual(new Set(['sql0']));
  },
);

test('headlines are written for the middle of a sentence', () => {
  const clauses = SAMPLE_RUNS.flatMap(({ execution: { run, occurrences } }) =>
    occurrences.map((event) => {
      const { text = '', part = '' } = headlineOf(run.plan, event) ?? {};
      return typeof text === 'string' ? text : text({ count: 1, parts: [part], owner: null });
    }),
  );
  const commonWord =
    /^(?:You|The|An?|One|No|All|Only|Some|Users|Clients|Logs?|First|Activation|Seeding|Disks?) /;
  expect(new Set(clauses.filter((clause) => commonWord.test(clause)))).toEqual(new Set());
});
