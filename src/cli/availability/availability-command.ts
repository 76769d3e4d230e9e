import { MINUTE, type Scenario } from '#model';
import {
  createYearSimulator,
  FAILURE_RATES,
  availabilityStatsOf,
  type FailureRateName,
  type AvailabilityStats,
  type SimulatedYear,
} from '#availability';
import { findScenario } from '../simulate/find-scenario.ts';
import type { ProgressCallback } from '../progress.ts';
import { catchInputErrors, type CommandResult } from '../command-result.ts';
import { formatTextTable } from '../simulate/table.ts';
import {
  parseAvailabilityOptions,
  assertYearsWithinLimit,
  AVAILABILITY_USAGE,
  type AvailabilityOptions,
} from './options.ts';

/** Simulates the years. To save memory, keeps only the faults that caused an outage. */
function simulateYearSummaries(
  scenario: Scenario,
  { years, seed, operatingConditions }: AvailabilityOptions,
  reportProgress: ProgressCallback,
): SimulatedYear[] {
  const simulator = createYearSimulator(scenario, operatingConditions, seed);
  return Array.from({ length: years }, (_, number) => {
    const { faults, ...year } = simulator.year(number);
    reportProgress('Years', number + 1, years);
    const faultsWithOutage = faults.filter(({ outageMs }) => outageMs > 0);
    return { ...year, faults: faultsWithOutage.map((fault) => ({ ...fault, run: [] })) };
  });
}

const percent = (fraction: number): string => `${(fraction * 100).toFixed(4)}%`;
const formatMinutes = (minutes: number): string => `${minutes.toFixed(1).padStart(8)} min`;

function formatStatsAsText(
  { title }: Scenario,
  { years, seed }: AvailabilityOptions,
  stats: AvailabilityStats,
): string {
  const { availability, interval, minutesAYear, medianMs, byKind } = stats;
  const [min, max] = interval;
  const rows = [
    [
      'Availability',
      `${percent(availability)} (95% confidence interval: ${percent(min)} to ${percent(max)})`,
    ],
    ['Average downtime per year', formatMinutes(minutesAYear)],
    ['Median downtime per year', formatMinutes(medianMs / MINUTE)],
    ['', ''],
    ['Average downtime by cause', ''],
    ...Object.entries(byKind).map(([kind, minutes]) => [
      `  ${FAILURE_RATES[kind as FailureRateName].name}`,
      formatMinutes(minutes),
    ]),
  ];
  const period = `${years} simulated ${years === 1 ? 'year' : 'years'}`;
  return [`${title}: ${period}, seed ${seed}`, '', ...formatTextTable(rows, [26])].join('\n');
}

function formatStatsAsJson(
  { id, version, profile }: Scenario,
  options: AvailabilityOptions,
  stats: AvailabilityStats,
): string {
  const { years, seed, operatingConditions } = options;
  const data = { scenario: id, version, profile, years, seed, ...operatingConditions, ...stats };
  return JSON.stringify(data, null, 2);
}

/** Implements `npm run availability`. Returns the output and exit code instead of printing them. */
export function runAvailabilityCommand(
  args: readonly string[],
  folders: readonly string[],
  reportProgress: ProgressCallback = () => undefined,
): CommandResult {
  return catchInputErrors(() => {
    const options = parseAvailabilityOptions(args);
    if (!options) return { code: 0, output: AVAILABILITY_USAGE, errorOutput: '' };
    const scenario = findScenario(options.scenario, folders);
    assertYearsWithinLimit(scenario, options.years);
    const stats = availabilityStatsOf(simulateYearSummaries(scenario, options, reportProgress));
    const output = (options.json ? formatStatsAsJson : formatStatsAsText)(scenario, options, stats);
    return { code: 0, output, errorOutput: '' };
  });
}
