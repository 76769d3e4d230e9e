// Finds the endings that take longest to compute. run.ts bundles and starts this file.
import { endingAt } from '#presentation';
import { ALL_DESIGNS, restOf } from '../../tests/player/presentation/support/designs.ts';
import { menuActionsAt } from '../../tests/player/presentation/support/frames.ts';
import { act, nextStopOf } from '../../tests/player/presentation/support/playthrough.ts';
import { medianOf } from './measure.ts';
import { printHeading, printMeasurement } from './print.ts';

const SLOWEST_SHOWN = 5;

const results = ALL_DESIGNS.flatMap((design) => {
  const rest = restOf(design);
  return menuActionsAt(rest.run.execution, rest.at).map(({ action }) => {
    const position = act(rest, action);
    const at = nextStopOf(position);
    const before = process.threadCpuUsage();
    endingAt(position.run, at);
    const { user, system } = process.threadCpuUsage(before);
    return { name: `${design}: ${action}`, ms: (user + system) / 1_000 };
  });
}).toSorted((a, b) => b.ms - a.ms);

printHeading(`The ending after each of ${results.length} menu actions`);
printMeasurement('median', medianOf(results.map(({ ms }) => ms)), 'ms');
for (const { name, ms } of results.slice(0, SLOWEST_SHOWN)) printMeasurement(name, ms, 'ms');
