// Benchmarks the simulation model. run.ts bundles and starts this file.
import { sum } from '#helpers';
import { execute, worldAt } from '#model';
import { createYearSimulator } from '#availability';
import { clusterScenario } from '../../tests/model/support/scenario.ts';
import { heapBytesOf } from './memory.ts';
import { measureInterleaved, medianCpuMsOf, warmUp } from './measure.ts';
import {
  runWithFaultsInOneDay,
  tenYearRun,
  failoverRun,
  workloads,
  countEvents,
  runWithFaultsOverTenYears,
  oneYearRun,
} from './workloads.ts';
import { printHeading, printMeasurement } from './print.ts';

const YEARS = 10;

const coldStartedAt = performance.now();
execute(failoverRun);
const coldStartMs = performance.now() - coldStartedAt;

printHeading('Single run');
printMeasurement('failover, cold start', coldStartMs, 'ms');
const failoverMs = medianCpuMsOf(() => execute(failoverRun));
printMeasurement('failover, median', failoverMs, 'ms');
const execution = execute(failoverRun);
const { start } = failoverRun.plan.scenario;
const span = execution.steadyAt - start;
let offset = 0;
const worldLookupMs = medianCpuMsOf(() => {
  offset = (offset + 7_919) % span;
  worldAt(execution, start + offset);
});
printMeasurement('state lookup at a given time', worldLookupMs, 'ms');
printMeasurement('  as a fraction of the run time', worldLookupMs / failoverMs);

printHeading('Event throughput on mixed faults, including cause tracking');
const benchmarks = workloads.map(({ name, runs }) => ({
  name,
  eventCount: countEvents(runs),
  call: () => {
    for (const run of runs) execute(run);
  },
}));
warmUp(() => {
  for (const { call } of benchmarks) call();
});
const times = measureInterleaved(benchmarks.map(({ call }) => call));
const eventCount = sum(benchmarks.map((benchmark) => benchmark.eventCount));
for (const [index, benchmark] of benchmarks.entries())
  printMeasurement(
    benchmark.name,
    (benchmark.eventCount * 1_000) / (times[index]?.median ?? Number.NaN),
    'events/s',
  );
printMeasurement(
  'all workloads',
  (eventCount * 1_000) / sum(times.map(({ median }) => median)),
  'events/s',
);
const fastestTotalMs = sum(times.map(({ fastest }) => fastest));
printMeasurement(
  '  using the fastest round of each',
  (eventCount * 1_000) / fastestTotalMs,
  'events/s',
);

printHeading('Long runs of a two-node cluster');
const yearRun = oneYearRun();
const oneYearMs = medianCpuMsOf(() => execute(yearRun));
printMeasurement('1 year with 40 faults', 1_000 / oneYearMs, 'years/s');
printMeasurement('  number of events', countEvents([yearRun]));
const decadeRun = tenYearRun();
const tenYearsMs = medianCpuMsOf(() => execute(decadeRun));
printMeasurement('10 years with 12 faults per year', tenYearsMs, 'ms');
printMeasurement('  number of events', countEvents([decadeRun]));
printMeasurement('  simulation speed', (YEARS * 1_000) / tenYearsMs, 'years/s');

printHeading('Memory used by a run with 24 faults');
const oneDayBytes = heapBytesOf(runWithFaultsInOneDay());
const tenYearsBytes = heapBytesOf(runWithFaultsOverTenYears());
printMeasurement('faults spread over 1 day', oneDayBytes / 1_000, 'kB');
printMeasurement('faults spread over 10 years', tenYearsBytes / 1_000, 'kB');
printMeasurement(
  '  ratio',
  tenYearsBytes / oneDayBytes,
  '',
  'target: about 1 (idle time uses no memory)',
);

printHeading('Availability simulation of a two-node cluster, composed from single faults');
const simulator = createYearSimulator(
  clusterScenario(),
  { crashesAYear: 2, comesAfterMs: 4 * 3_600_000 },
  1,
);
let simulatedYears = 0;
const simulateThousandYears = (): void => {
  for (let count = 0; count < 1_000; count += 1) simulator.year((simulatedYears += 1));
};
const startUsage = process.cpuUsage();
simulateThousandYears();
const { user, system } = process.cpuUsage(startUsage);
printMeasurement('first 1,000 years', (user + system) / 1_000, 'ms');
warmUp(simulateThousandYears);
printMeasurement(
  'after warm-up',
  1_000_000 / medianCpuMsOf(simulateThousandYears),
  'years/s',
  'target: at least 10,000',
);
