import { describeList } from '#helpers';
import { isLasting, type FailureResult } from '#widgets/failure-report.ts';

const MAX_NAMED_NODES = 2;

const PART_NAMES: Readonly<Record<string, string>> = {
  disk: 'a database disk',
  witness: 'the witness',
  link: 'the site link',
  array: 'the shared storage',
  'site site-1': 'the first site',
  'site site-2': 'the second site',
};

/** Names the parts that fail, as in `SQL1 or the first site`. */
export function describeParts(results: readonly FailureResult[]): string {
  const nodes = results.filter(({ fault }) => fault === 'server').flatMap(({ parts }) => parts);
  const others = results.flatMap(({ key, fault }) => PART_NAMES[key] ?? PART_NAMES[fault] ?? []);
  const names = [...(nodes.length > MAX_NAMED_NODES ? ['a server'] : nodes), ...others];
  return describeList(names, 'or');
}

/** Sums up a cluster's single failures in one sentence. */
export function verdictOf(singles: readonly FailureResult[]): string {
  const [fatal, risky] = (['stays-down', 'may-stay-down'] as const).map((outcome) =>
    describeParts(singles.filter((result) => result.outcome === outcome)),
  );
  if (!fatal && !risky) return 'Survives every single failure that was simulated';
  const survivesServers = !singles.some((result) => result.fault === 'server' && isLasting(result));
  if (!fatal)
    return survivesServers
      ? `Survives the loss of any one server, but may not survive the loss of ${risky}`
      : `May not survive the loss of ${risky}`;
  const start = survivesServers
    ? 'Survives the loss of any one server, but not'
    : 'Does not survive the loss';
  return `${start} of ${fatal}${risky && `, and may not survive the loss of ${risky}`}`;
}
