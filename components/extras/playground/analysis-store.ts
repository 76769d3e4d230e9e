import { atom, type ReadableAtom } from 'nanostores';
import type { FailureReport } from '#playground';
import type { AnalysisRequest } from './analysis.worker.ts';

/** The results so far, or the reason why there are none. */
type AnalysisProgress = FailureReport | 'starting' | 'failed' | 'unavailable';

export interface AnalysisView {
  /** The URL fragment of the analysed configuration, without a run. */
  readonly link: string;
  readonly progress: AnalysisProgress;
  /** The last complete report before this one. */
  readonly previous: FailureReport | null;
}

/** Runs an analysis in a worker. Returns a function that cancels it. */
function startWorker(
  request: AnalysisRequest,
  onProgress: (progress: AnalysisProgress) => void,
): () => void {
  // The bundler recognises a web worker only if it is created with this exact expression.
  const worker = new Worker(new URL('./analysis.worker.ts', import.meta.url), { type: 'module' });
  const listeners = new AbortController();
  const stop = (): void => {
    listeners.abort();
    worker.terminate();
  };
  const receive = ({ data }: MessageEvent<FailureReport>): void => {
    onProgress(data);
    if (data.isComplete) stop();
  };
  worker.addEventListener('message', receive, { signal: listeners.signal });
  worker.addEventListener('error', () => onProgress('failed'), { signal: listeners.signal });
  worker.postMessage(request);
  return stop;
}

interface AnalysisStore {
  readonly $analysis: ReadableAtom<AnalysisView>;
  /** Replaces the results with those of another configuration. Without a request, it has none. */
  readonly analyse: (link: string, request: AnalysisRequest | null, marksChanges: boolean) => void;
}

export function createAnalysisStore(initial: AnalysisView): AnalysisStore {
  const $analysis = atom(initial);
  let cancel: (() => void) | undefined;
  return {
    $analysis,
    analyse(link, request, marksChanges) {
      const { link: oldLink, progress: shown, previous: older } = $analysis.get();
      if (link === oldLink && shown !== 'failed') return;
      cancel?.();
      const lastComplete = typeof shown === 'object' && shown.isComplete ? shown : older;
      const previous = marksChanges ? lastComplete : null;
      const show = (progress: AnalysisProgress): void =>
        $analysis.set({ link, progress, previous });
      if (link === initial.link) return show(initial.progress);
      show(request ? 'starting' : 'unavailable');
      if (request) cancel = startWorker(request, show);
    },
  };
}
