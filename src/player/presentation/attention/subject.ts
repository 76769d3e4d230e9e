// Chooses the one thing that a cluster with replicas or DAG copies draws large.
import type { TimeoutCountdownView } from '../frame/replicas/types.ts';
import { fitsOneRow } from '../frame/server-rows.ts';
import type { StackView } from '../frame/stacks/lay-out.ts';
import type { Frame } from '../frame/types.ts';
import type { DiagramLayer } from './layers.ts';
import type { DiagramParts } from './part-names.ts';

/** The terms that are drawn only while they are the subject. */
const OWN_PICTURES = ['members', 'permission', 'update', 'error log'] as const;

/** What the servers show of their commits or logs. */
interface Copies {
  /** The database whose copies show their logs. */
  readonly database?: string | undefined;
  /** True if the way of a commit or a log from copy to copy is drawn. */
  readonly showsPath?: boolean;
  /** While the copies have two histories, each server's branch. */
  readonly branches?: ReadonlyMap<string, StackView>;
}

interface CopiesSubject {
  /** The focus chooses a `database`. With `databases`, the run does, and the other rows keep their names. */
  readonly kind: 'servers' | 'database' | 'databases';
  readonly copies: Copies;
}

export type Subject =
  | CopiesSubject
  | {
      readonly kind: 'timeout';
      readonly timeout: TimeoutCountdownView;
      /** The other timeouts that the text compares it with. */
      readonly rivals: readonly TimeoutCountdownView[];
    }
  | { readonly kind: 'votes' | (typeof OWN_PICTURES)[number] };

export const copiesIn = (subject: Subject): Copies => ('copies' in subject ? subject.copies : {});

const TIMEOUT_LAYERS: Readonly<Record<TimeoutCountdownView['id'], DiagramLayer>> = {
  session: 'session',
  heartbeat: 'heartbeats',
  lease: 'lease',
  health: 'health-check',
};

const URGENCY: readonly TimeoutCountdownView['state'][] = [
  'decisive',
  'counting-down',
  'expired',
  'initial',
  'healthy',
  'unenforced',
  'idle',
];

function mostUrgent(timeouts: readonly TimeoutCountdownView[]): TimeoutCountdownView | undefined {
  return timeouts.toSorted(
    (a, b) =>
      URGENCY.indexOf(a.state) - URGENCY.indexOf(b.state) ||
      a.remainingFraction - b.remainingFraction,
  )[0];
}

/** Returns the database that is in focus or, without a focus, the one that the run has affected. */
function databaseOf({ databases }: Frame, focus: DiagramParts): CopiesSubject {
  const rows = databases?.rows ?? [];
  const [first, ...others] = focus.map(
    (part) =>
      rows.find(({ copies }) =>
        copies.some(({ id, isLagged }) => id === part || (isLagged && part === 'replay queue')),
      )?.id,
  );
  // A text that names a whole database is about what passes between its copies.
  const showsPath = focus.length > 2 && others.every((id) => id === first);
  if (first) return { kind: 'database', copies: { database: first, showsPath } };
  const database = databases?.affected ?? (rows.length === 1 ? rows[0]?.id : undefined);
  return database && focus.length === 0
    ? { kind: 'databases', copies: { database } }
    : { kind: 'servers', copies: {} };
}

function branchesOf(frame: Frame, database: string | undefined): ReadonlyMap<string, StackView> {
  const row = frame.databases?.rows.find(({ id }) => id === database);
  const labels = new Set<string>();
  return new Map(
    frame.nodes.flatMap(({ id }, index) => {
      const copy = row
        ? row.logs[row.copies[index]?.id ?? '']
        : frame.replicas?.replicas.find((replica) => replica.id === id);
      const branch = copy?.stack.branch;
      if (!branch) return [];
      // Copies with the same branch count it once.
      const label = `${branch.bracket?.state} ${branch.bracket?.count}`;
      const isRepeat = labels.has(label) && branch.bands.length > 0;
      labels.add(label);
      return [[id, isRepeat ? { ...branch, bracket: null } : branch] as const];
    }),
  );
}

interface Options {
  /** True if a timeout is the subject unless the focus chooses another. */
  readonly showsTimeouts: boolean;
  readonly withheld: readonly DiagramLayer[];
  readonly isSmall: boolean;
}

/** The first part in focus decides. Without one, the run does. */
export function subjectOf(frame: Frame, focus: DiagramParts, options: Options): Subject {
  const { showsTimeouts, withheld, isSmall } = options;
  const [first] = focus;
  if (first === 'vote' || (first && first === frame.witness?.id)) return { kind: 'votes' };
  const picture = OWN_PICTURES.find((term) => term === first);
  if (picture) return { kind: picture };
  if (!first && frame.databases?.permission?.unreachable.length && fitsOneRow(frame))
    return { kind: 'permission' };
  const hasNoQuorum = frame.quorum?.tallies.every(({ tone }) => tone === 'failed');
  if (!first && hasNoQuorum && !withheld.includes('votes')) return { kind: 'votes' };
  const { kind, copies } = databaseOf(frame, focus);
  const branches = branchesOf(frame, copies.database);
  const timeouts = frame.replicas?.timeouts ?? [];
  const timeout =
    !first && showsTimeouts && branches.size === 0
      ? mostUrgent(timeouts.filter(({ id }) => !withheld.includes(TIMEOUT_LAYERS[id])))
      : timeouts.find(({ id }) => `${id} timeout` === first);
  const rivals = timeouts.filter(
    (each) => each !== timeout && focus.includes(`${each.id} timeout`),
  );
  if (timeout) return { kind: 'timeout', timeout, rivals };
  if (branches.size > 0 && fitsOneRow(frame) && !isSmall)
    return { kind, copies: { database: copies.database, branches } };
  if (!frame.replicas) return { kind, copies };
  const { write } = frame.replicas;
  const showsPath = first ? first === 'commits' : write === 'waiting' || write === 'stalled';
  return { kind, copies: { showsPath } };
}
