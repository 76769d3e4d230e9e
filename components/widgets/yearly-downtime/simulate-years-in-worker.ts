import { unpackScenario, type Milliseconds, type Scenario } from '#model';
import { YEARS_PER_PLOT } from './dot-plot-grid.ts';
import {
  SimulatedYears,
  type YearPlotPosition,
  type YearSimulationInputs,
  type SelectedYear,
  type ClusterPlotData,
} from './simulated-years.ts';

/** The interval between the worker’s progress reports. */
const PROGRESS_INTERVAL_MS = 80;

/** A request for the details of the year plotted at `dot`, or for all years if `dot` is null. */
export interface WorkerRequest {
  /** The scenarios, serialised by `packScenario`. */
  readonly clusters: readonly string[];
  readonly conditions: YearSimulationInputs;
  /** The downtime at each boundary between plot columns. */
  readonly columnEnds: readonly Milliseconds[];
  readonly dot: YearPlotPosition | null;
}

/** The details of one year, or the results so far. */
export type WorkerResponse =
  | { readonly selectedYear: SelectedYear }
  | { readonly rows: readonly ClusterPlotData[]; readonly yearCount: number };

/** Yields to the event loop, so that a newer request can cancel the current one. */
const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export function createWorkerHandler(
  respond: (response: WorkerResponse) => void,
): (request: WorkerRequest) => Promise<void> {
  let cached: { readonly key: string; readonly simulatedYears: SimulatedYears } | undefined;
  // Fault results are cached per scenario object, so the objects are reused between requests.
  const scenarios = new Map<string, Scenario>();

  const scenarioOf = (packed: string): Scenario => {
    const scenario = scenarios.get(packed) ?? unpackScenario(packed);
    scenarios.set(packed, scenario);
    return scenario;
  };
  const simulatedYearsFor = ({
    clusters,
    conditions,
    columnEnds,
  }: WorkerRequest): SimulatedYears => {
    const key = JSON.stringify([clusters, conditions]);
    if (cached?.key !== key)
      cached = {
        key,
        simulatedYears: new SimulatedYears(clusters.map(scenarioOf), conditions, columnEnds),
      };
    return cached.simulatedYears;
  };
  const respondWithYear = (year: SelectedYear | null): void => {
    if (year) respond({ selectedYear: year });
  };

  return async (request) => {
    const simulatedYears = simulatedYearsFor(request);
    if (request.dot) return respondWithYear(simulatedYears.yearAt(request.dot));
    // A request for one year can advance `simulatedYears.yearCount` between reports, so the loop
    // tests the reported count.
    let reportedCount = 0;
    while (reportedCount < YEARS_PER_PLOT && cached?.simulatedYears === simulatedYears) {
      const deadline = performance.now() + PROGRESS_INTERVAL_MS;
      while (simulatedYears.yearCount < YEARS_PER_PLOT && performance.now() < deadline)
        simulatedYears.simulateNextYear();
      reportedCount = simulatedYears.yearCount;
      respond({ rows: simulatedYears.rows, yearCount: reportedCount });
      await yieldToEventLoop();
    }
    return undefined;
  };
}
