// Analyses one cluster or design off the main thread. The page ends the worker to cancel the analysis.
import type { Scenario } from '#model';
import { analyseInSteps, clusterReport, type Analysis } from '#playground';
import type { Cluster, DefaultParameters, DesignSettings } from '#widgets/playground-link/index.ts';
import { seriesReport } from './series-report.ts';
import type { SeriesDesign } from './site-data.ts';

interface ClusterRequest {
  readonly cluster: Cluster;
  readonly defaults: DefaultParameters;
}

interface DesignRequest {
  readonly series: SeriesDesign;
  readonly design: DesignSettings;
  /** The scenario that scripts every fault, with the reader's settings applied. */
  readonly faults: Scenario;
}

export type AnalysisRequest = ClusterRequest | DesignRequest;

const PROGRESS_INTERVAL_MS = 150;

function analyseCluster({ cluster, defaults }: ClusterRequest): void {
  const steps = analyseInSteps(cluster, defaults);
  let reported: Analysis | undefined;
  let reportAt = 0;
  for (let isDone = false; !isDone;) {
    const { done = false, value } = steps.next();
    isDone = done;
    if (value === reported || (!done && performance.now() < reportAt)) continue;
    postMessage(clusterReport(cluster, value));
    reported = value;
    reportAt = performance.now() + PROGRESS_INTERVAL_MS;
  }
}

addEventListener('message', ({ data }: MessageEvent<AnalysisRequest>) => {
  if ('cluster' in data) analyseCluster(data);
  else postMessage(seriesReport(data.series, data.design, data.faults));
});
