/** A failure analysis as the reader sees it, for a cluster or for one of the compared designs. */
import type { Source } from '#model/parameters';

/** The outcomes, best first. They are published as `data-outcome` and must not change. */
export const OUTCOMES = ['no-outage', 'recovers', 'may-stay-down', 'stays-down'] as const;

export type Outcome = (typeof OUTCOMES)[number];

/** The label of each result category. The categories divide `stays-down` by whether an administrator can restore the service without a repair. */
export const CATEGORY_LABELS = {
  'no-outage': 'No outage',
  recovers: 'Recovers automatically',
  'needs-administrator': 'Needs an administrator',
  'may-stay-down': 'May stay down',
  'needs-repair': 'Down until repaired',
} as const;

export type ResultCategory = keyof typeof CATEGORY_LABELS;

export const RESULT_CATEGORIES = Object.keys(CATEGORY_LABELS) as readonly ResultCategory[];

export const severityOf = ({ outcome }: { readonly outcome: Outcome }): number =>
  OUTCOMES.indexOf(outcome);

export const isLasting = ({ outcome }: { readonly outcome: Outcome }): boolean =>
  outcome === 'stays-down' || outcome === 'may-stay-down';

export interface ReportLink {
  readonly label: string;
  readonly href: string;
}

export interface FailureResult {
  /** Identifies the same failure in the reports of two configurations. */
  readonly key: string;
  readonly fault: string;
  readonly parts: readonly string[];
  readonly title: string;
  /** The row heading in the table of single failures, such as `If the first site fails`. */
  readonly heading: string;
  readonly outcome: Outcome;
  readonly category: ResultCategory;
  /** The outcome in a word or as a duration, such as `Down` or `26 s`. */
  readonly summary: string;
  /** The length of the outage in milliseconds, or 0 if it is unknown. */
  readonly downtime: number;
  readonly explanation: string;
  /** The data loss in a few words. Empty if there is none. */
  readonly loss: string;
  readonly caveats: readonly string[];
  /** The runs that show the result, starting with the failure. Empty if it comes from documentation. */
  readonly runs: readonly ReportLink[];
  readonly sources: readonly Source[];
  /** The article that explains what to do. The site's author may have deleted it. */
  readonly guide: {
    readonly title: string;
    readonly article: string;
    readonly anchor?: string;
  } | null;
}

/** Double failures, with a row for the first failure and a column for the second. */
export interface FailureMatrix {
  readonly title: string;
  readonly rowsHeading: string;
  readonly columns: readonly string[];
  readonly rows: readonly {
    readonly heading: string;
    readonly cells: readonly (FailureResult | null)[];
  }[];
}

interface RecommendedChange {
  readonly title: string;
  readonly benefit: string;
  readonly tradeOff: string;
  /** True if the change allows more outages than it prevents, so that it is offered but not recommended. */
  readonly isNetLoss: boolean;
  /** The URL fragment of the changed cluster. */
  readonly href: string;
}

export interface FailureReport {
  /** The workload or design. Only reports on the same subject can be compared. */
  readonly subject: string;
  readonly isComplete: boolean;
  /** One sentence about the single failures. Empty until all of them have been simulated. */
  readonly verdict: string;
  readonly warning: string;
  /** Null if this kind of report makes no recommendations. */
  readonly recommendations: readonly RecommendedChange[] | null;
  /** The single failures, worst first. */
  readonly singles: readonly FailureResult[];
  readonly matrices: readonly FailureMatrix[];
  readonly assumptions: readonly string[];
}

const secondsOf = ({ downtime }: FailureResult): number => Math.round(downtime / 1_000);

/** Sorts results by outcome, and then by downtime in whole seconds. */
export const worstFirst = (results: readonly FailureResult[]): readonly FailureResult[] =>
  results.toSorted((a, b) => severityOf(b) - severityOf(a) || secondsOf(b) - secondsOf(a));

/** Lists the single failures and then the double failures, each worst first. */
export function resultsOf({ singles, matrices }: FailureReport): readonly FailureResult[] {
  const cells = matrices.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  return [...singles, ...worstFirst(cells.filter((cell) => cell !== null))];
}

export interface ResultChange {
  readonly direction: 'better' | 'worse';
  readonly before: FailureResult;
}

/** A smaller difference in downtime can be due to the timing of heartbeats alone. */
const MIN_DOWNTIME_CHANGE_MS = 2_000;

/** Returns the results that have become better or worse, by key. */
export function changesBetween(
  previous: FailureReport | null,
  current: FailureReport,
): ReadonlyMap<string, ResultChange> {
  const changes = new Map<string, ResultChange>();
  if (previous?.subject !== current.subject) return changes;
  const earlier = new Map(resultsOf(previous).map((result) => [result.key, result]));
  for (const after of resultsOf(current)) {
    const before = earlier.get(after.key);
    if (!before) continue;
    const delay = after.outcome === 'recovers' ? after.downtime - before.downtime : 0;
    const difference =
      severityOf(after) - severityOf(before) || Math.trunc(delay / MIN_DOWNTIME_CHANGE_MS);
    if (difference !== 0)
      changes.set(after.key, { direction: difference > 0 ? 'worse' : 'better', before });
  }
  return changes;
}

export const RESULT_TONES = {
  'no-outage': 'online',
  recovers: 'online',
  'needs-administrator': 'pending',
  'may-stay-down': 'failed',
  'needs-repair': 'failed',
} as const satisfies Record<ResultCategory, string>;
