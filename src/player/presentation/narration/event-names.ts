import { isCausedByAction, type EventKind, type Plan, type SimulationEvent } from '#model';

/** The events whose subject is a whole group or storage group, but that change one of its parts. */
const CHANGED_PARTS: Readonly<Partial<Record<EventKind, readonly string[]>>> = {
  'service-lost': ['users', 'database'],
  'service-restored': ['users', 'database', 'lost log'],
  'clients-reconnected': ['users'],
  'queue-delivered': ['hub transport', 'database'],
  'mail-sent-again': ['transport dumpster'],
  'copy-activated': ['active copy'],
  'copy-healthy': ['copy status'],
  'mailbox-purged': ['mailboxes', 'current log'],
  'purge-replayed': ['mailboxes'],
};

/** Returns the names of a component. A database or disk resource also means its disk. */
export function namesOfComponent({ resources }: Plan, id: string): readonly string[] {
  const { type, disk } = resources[id] ?? {};
  return [id, ...(disk ? [disk] : []), ...(type === 'mailbox-database' ? ['database'] : [])];
}

/** Returns the names of an event's subject and, in a cluster, of the node that acted. */
export function namesOfEvent(
  plan: Plan,
  { kind, subject, values, rule }: SimulationEvent,
): readonly string[] {
  const subjects = CHANGED_PARTS[kind] ?? namesOfComponent(plan, subject);
  // No node performs the reader's own actions.
  if (isCausedByAction({ rule }) || plan.nodes.length === 1) return subjects;
  // The first name is highlighted. A sentence about two nodes starts with the one that acted.
  if ('by' in values && plan.nodeOf[values.by])
    return plan.nodeOf[subject] ? [values.by, ...subjects] : [...subjects, values.by];
  return 'node' in values ? [...subjects, values.node] : subjects;
}
