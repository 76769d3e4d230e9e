import { expect, test } from 'vitest';
import { actionsOfScriptedRun } from '#model';
import { narrateRun } from '#presentation';
import { ALL_DESIGNS, restOf } from './support/designs.ts';
import { diagnosisOf, idsOf } from './support/diagnosis.ts';
import { play, playFrom, press } from './support/playthrough.ts';
import { expectTrueStatements } from './support/true-statements.ts';

test.each(ALL_DESIGNS)('in %s, the statements about each scripted run are true', (id) => {
  const { plan } = restOf(id).run;
  for (const script of plan.scenario.tries) {
    const actions = actionsOfScriptedRun(plan, script);
    const stop = playFrom({ run: narrateRun({ plan, actions }), at: actions.at(-1)?.at ?? 0 });
    expectTrueStatements(stop, script.id);
    const { service, nodes } = stop.run.worldAt(stop.at);
    if (service.value !== 'online' || !process.env['DEEP']) continue;
    for (const node of nodes.filter(({ system }) => system.value === 'up'))
      expectTrueStatements(press(stop, `power-off ${node.id}`), `${script.id}, then ${node.id}`);
  }
});

test('DAC mode keeps a site that restarts alone from mounting its databases', () => {
  const script = restOf('dag-two-sites').run.plan.scenario.tries[0]?.do.join('; ') ?? '';
  const stop = play('dag-dac', script);
  expectTrueStatements(stop, script);
  expect(stop.ending.state).toBe('restored');
  expect(idsOf(diagnosisOf(stop).result)).toEqual(['kept-dismounted MBX1 MBX2']);
});

test('a node without a vote is needed only for its copy, which the ending says when it fails', () => {
  const stop = play('dag', 'accept-the-loss');
  expectTrueStatements(stop, 'before');
  expectTrueStatements(press(stop, 'power-off MBX2'), 'after');
  expect(idsOf(diagnosisOf(stop).risks)).toEqual(['next-failure MBX1']);
  expect(idsOf(diagnosisOf(press(stop, 'power-off MBX2')).result)).toEqual(['faults MBX2']);
  expect(press(stop, 'power-off MBX1').ending.partNames).not.toContain('DB4.MBX1');
});

test.each([
  ['dag', '0s fail DB1.MBX1; 1m fail DB1.MBX2; 2m hang MBX3'],
  ['ccr', '0s hang NODE1; 32s power-off NODE2; 52s wake NODE1'],
  ['computer-object-deleted', '0s cut NODE2.private; 1m cut NODE1.public'],
])('in %s after %s, the statements are true', (scenario, script) => {
  expectTrueStatements(play(scenario, script), script);
});
