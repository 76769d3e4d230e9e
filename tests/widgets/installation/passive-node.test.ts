import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, packScenario, planOf, unpackScenario } from '#model';
import { narrateRun } from '#presentation';
import { DOCUMENTED_CONFIGURATION, scenarioForConfiguration } from '#widgets/installation/index.ts';

// Only a possible owner can bring a resource online (KB 197047).
test('a node without Exchange is never drawn as the mailbox server', () => {
  const cluster = scenarioForConfiguration(loadScenario('set-up'), {
    ...DOCUMENTED_CONFIGURATION,
    second: 'later',
  });
  const plan = planOf(unpackScenario(packScenario(cluster)));
  for (const failoverTest of cluster.tries) {
    const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, failoverTest) });
    for (const at of [0, ...run.timeline.captions.map((moment) => moment.at), run.end]) {
      const { nodes, clusteredServer } = run.frameAt(at);
      expect(nodes[1]).toMatchObject({ note: 'without Exchange', rows: [] });
      expect(nodes[1]?.activity).not.toBe('active');
      expect(clusteredServer.ownerIndex).toBe(0);
    }
  }
});
