// The text's readings come from a whole script, but the reader repairs with the main button.
import { assert, expect, test } from 'vitest';
import { articleSlugs, cuesOf, loadArticleTable, locateProjectContent } from '#authoring';
import { HOUR, MINUTE, SECOND } from '#model';
import { runCostAt } from '#presentation';
import { endingOf, type SimulationStore } from '#stores';
import { createTestSimulation } from '../support/simulation.ts';

function playToEnding(simulation: SimulationStore) {
  simulation.skipToEnding();
  const view = simulation.$view.get();
  return { ...runCostAt(view.narratedRun, view.cursor), ending: endingOf(view) };
}

const buttons = articleSlugs(locateProjectContent())
  .map((slug) => loadArticleTable(slug))
  .flatMap((table) =>
    table.tags.flatMap((tag) => (tag.component === 'Do' ? cuesOf(tag, table) : [])),
  );

test.each([
  ['all-faults-one-server', 'database-disk', 5 * MINUTE],
  ['all-faults-scc', 'array-away', 4 * HOUR - 1],
  ['lcr', 'database-disk-dies', 5 * MINUTE],
  ['lcr', 'log-disk-dies', 20 * SECOND],
  ['lcr', 'four-hour-power-failure', 4 * HOUR - 1],
  ['scr-site-lost', 'lose-the-office', HOUR - 1],
  ['scr-slow-link', 'lose-the-office', HOUR - 1],
])('in %s, %s waits for a repair that costs what the script does', (scenario, run, stop) => {
  const simulation = createTestSimulation(scenario);
  const playUntil = (until: number) => {
    simulation.playScriptedRun(run);
    simulation.limitEpisode({ until });
    return playToEnding(simulation);
  };
  simulation.playScriptedRun(run);
  const { downtimeMs, lost } = playToEnding(simulation);
  expect(playUntil(stop).ending?.state).toBe('down');

  // An article may also stop this run at other times during the outage.
  const articleStops = buttons
    .filter((button) => button.scenario === scenario && button.play?.script === run)
    .flatMap(({ play }) => play?.until ?? [])
    .filter((until) => playUntil(until).ending?.state === 'down');
  for (const until of new Set([stop, ...articleStops])) {
    let result = playUntil(until);
    while (result.ending?.state === 'down') {
      assert(result.ending.next?.action);
      simulation.takeStep(result.ending.next);
      result = playToEnding(simulation);
    }
    expect(result.downtimeMs / 1_000, `until ${until} ms`).toBeCloseTo(downtimeMs / 1_000, 0);
    expect(result.lost, `until ${until} ms`).toEqual(lost);
  }
});
