// Benchmarks the playground's failure analysis. run.ts bundles and starts this file. Each sample
// runs in a new process, because the page starts a new worker for each cluster.
import { execFileSync } from 'node:child_process';
import { analyseInSteps } from '#playground';
import { clusterOf, DEFAULTS } from '../../tests/extras/playground/support.ts';
import { cpuMs, medianOf } from './measure.ts';
import { printHeading, printMeasurement } from './print.ts';

const SAMPLES = 3;
/** Eight-node clusters of each kind. Those that can lose quorum also have changes to check. */
const CLUSTERS = [
  'ag-4-4-third',
  'ag-2-6.async-second',
  'dag-4-4-first',
  'dag-6-2-none',
  'files-4-4-none',
];

/**
 * Analyses one cluster. `verdict` and `everything` are the CPU milliseconds of the whole process,
 * including Node's start and its compiler and garbage collector threads. `thread` leaves those out.
 */
function sample(code: string) {
  const threadStart = process.threadCpuUsage();
  const steps = analyseInSteps(clusterOf(code), DEFAULTS);
  steps.next();
  const verdict = cpuMs();
  while (!steps.next().done);
  const { user, system } = process.threadCpuUsage(threadStart);
  const megabytes = process.resourceUsage().maxRSS / 1_024;
  return { verdict, everything: cpuMs(), thread: (user + system) / 1_000, megabytes };
}

type Sample = ReturnType<typeof sample>;

function sampleInNewProcess(code: string): Sample {
  const output = execFileSync(process.execPath, [import.meta.filename, code], { encoding: 'utf8' });
  return JSON.parse(output) as Sample;
}

function reportCluster(code: string): void {
  const samples = Array.from({ length: SAMPLES }, () => sampleInNewProcess(code));
  const median = (key: keyof Sample): number => medianOf(samples.map((timing) => timing[key]));
  printHeading(`Failure analysis of ${code}, from a cold start`);
  printMeasurement('verdict', median('verdict'), 'ms', 'target: at most 500');
  printMeasurement(
    'all rows and recommendations',
    median('everything'),
    'ms',
    'target: at most 2,000',
  );
  printMeasurement('analysing thread, without Node’s start', median('thread'), 'ms');
  printMeasurement('peak memory, including Node', median('megabytes'), 'MB', 'target: under 100');
}

const code = process.argv[2];
if (code === undefined) CLUSTERS.forEach(reportCluster);
else console.log(JSON.stringify(sample(code)));
