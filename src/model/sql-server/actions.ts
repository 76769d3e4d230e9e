import { describeCount, getById } from '#helpers';
import type { EventId } from '../core/kernel/value-with-cause.ts';
import { eventReasonForUserAction } from '../core/kernel/rule.ts';
import {
  refuseAlreadyInState,
  createRefusal,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../core/wording/refusals.ts';
import type {
  ActionDefinition,
  Actions,
  ButtonDefinition,
  EventOf,
  ButtonContext,
  RunContext,
} from '../subsystem.ts';
import { actionHandlerFactory } from '../handlers.ts';
import {
  performManualFailover,
  resumeAvailabilityGroupStart,
  awaitsManualFailover,
} from './failover.ts';
import { relinquishPrimaryRole } from './lease-and-health.ts';
import {
  areOnSameSide,
  isSecondary,
  isSqlServerHealthy,
  replicaOf,
  replicaOnNode,
  listReplicas,
  type Replica,
} from './replica.ts';
import { stopReceivingCommits, isPrimaryOnline, updatePossibleOwners } from './synchronization.ts';
import {
  forcedFailoverRefusal,
  lossByForcingTo,
  performForcedFailover,
} from './forced-failover.ts';
import { notAMemberRefusal } from '../cluster/membership/admin-requests.ts';
import { isServiceResponsive } from '../cluster/membership/members.ts';

type Perform = (replica: Replica) => Refusal | null;

const replicaAction = (perform: Perform): ActionDefinition['perform'] =>
  actionHandlerFactory(({ world }) => world.sqlServers)((context, sql) =>
    perform(replicaOf(context, sql)),
  );

const sqlServerAction = (perform: Perform): ActionDefinition['perform'] =>
  replicaAction((replica) => {
    const { id, system } = replica.node;
    return system.value === 'up'
      ? perform(replica)
      : refuseOperatingSystemNotRunning(id, system.value);
  });

const primaryRefusal = ({ node }: Replica): Refusal =>
  createRefusal('is-primary', `${node.id} is the primary replica. Specify a secondary replica.`);

/** Creates a button that is shown only while the replica's node is up. */
function sqlButton(
  effect: 'causesFault' | 'isRepair',
  label: (node: string, replica: Replica<ButtonContext>) => string,
  isAvailable: (replica: Replica<ButtonContext>) => boolean,
): ButtonDefinition {
  const replicaOfButton = (buttonContext: ButtonContext): Replica<ButtonContext> =>
    replicaOf(buttonContext, getById(buttonContext.world.sqlServers, buttonContext.part));
  return {
    label: (buttonContext) =>
      label(replicaOfButton(buttonContext).node.id, replicaOfButton(buttonContext)),
    [effect]: true,
    isAvailable: (buttonContext) =>
      replicaOfButton(buttonContext).node.system.value === 'up' &&
      isAvailable(replicaOfButton(buttonContext)),
  };
}

/** Creates an action handler that freezes, crashes or stops the SQL Server process. */
const setProcessState = (event: 'hung' | 'stopped' | 'shut-down'): ActionDefinition['perform'] =>
  sqlServerAction(({ context, sql, node }) => {
    const { process } = sql;
    const to = event === 'hung' ? 'hung' : 'stopped';
    // A frozen process can crash, but it cannot respond to a stop request.
    if (process.value === 'stopped' || (process.value === 'hung' && event !== 'stopped'))
      return refuseAlreadyInState(context.plan, sql.id, process.value);
    const cause = context.record(
      `sql-server-${event}`,
      sql.id,
      { node: node.id },
      eventReasonForUserAction(process),
    );
    if (isSqlServerHealthy(sql)) sql.unresponsiveSince = context.at;
    sql.process = { value: to, cause };
    return null;
  });

const stallHealthCheck = sqlServerAction(({ context, sql, node }) => {
  if (!isSqlServerHealthy(sql)) return refuseAlreadyInState(context.plan, sql.id, 'unresponsive');
  const cause = context.record(
    'queries-stuck',
    sql.id,
    { node: node.id },
    eventReasonForUserAction(sql.queries),
  );
  sql.unresponsiveSince = context.at;
  sql.queries = { value: 'stuck', cause };
  return null;
});

/** Makes SQL Server responsive again. `bootEvent` is given if a node restart was the cause. */
function makeResponsive(replica: Replica, bootEvent?: EventId): void {
  const { context, sql, node } = replica;
  const { process, leaseEndsAt, unresponsiveSince } = sql;
  const hasBooted = bootEvent !== undefined;
  const isNewProcess = hasBooted || process.value === 'stopped';
  const values = {
    node: node.id,
    stillMs: context.at - unresponsiveSince,
    leaseEnded:
      process.value === 'hung' &&
      leaseEndsAt !== null &&
      leaseEndsAt > unresponsiveSince &&
      leaseEndsAt <= context.at,
    ...(isNewProcess && ({ startedBy: hasBooted ? 'boot' : 'administrator' } as const)),
  };
  const reason = eventReasonForUserAction(sql.process, sql.queries, bootEvent ?? []);
  const cause = context.record('sql-server-answers', sql.id, values, reason);
  sql.process = { value: 'runs', cause };
  sql.queries = { value: 'answered', cause };
  resumeAvailabilityGroupStart(replica);
}

/** Starts SQL Server when its node boots, which clears any earlier fault. */
export function startSqlServerOnBoot(
  context: RunContext,
  { id: cause, values }: EventOf<'node-booted'>,
): void {
  const replica = replicaOnNode(context, values.node);
  if (replica && !isSqlServerHealthy(replica.sql)) makeResponsive(replica, cause);
}

/** Clears a SQL Server instance's primary role and lease when its node stops. */
export function stopSqlServerWithNode(
  context: RunContext,
  { id: cause, values }: EventOf<'node-powered-off' | 'node-shut-down' | 'node-crashed'>,
): void {
  const sql = replicaOnNode(context, values.node)?.sql;
  if (!sql) return;
  sql.isPrimary = { value: false, cause };
  sql.leaseEndsAt = null;
  sql.healthEndsAt = null;
}

/** Creates an action handler that suspends or resumes data movement to a replica. */
const setDataMovement = (to: 'on' | 'suspended'): ActionDefinition['perform'] =>
  replicaAction((replica) => {
    // A replica outside the cluster has no role, and cannot tell its primary.
    if (!isServiceResponsive(replica.node)) return notAMemberRefusal(replica.node);
    if (!isSecondary(replica)) return primaryRefusal(replica);
    const { context, sql } = replica;
    const { id: node } = replica.node;
    if (sql.movement.value === to)
      return refuseAlreadyInState(context.plan, sql.id, to === 'on' ? 'resumed' : to);
    const reason = eventReasonForUserAction(sql.movement);
    const cause =
      to === 'on'
        ? context.record('replica-resumed', sql.id, { node, own: sql.divergedCommits }, reason)
        : context.record('replica-suspended', sql.id, { node }, reason);
    sql.movement = { value: to, cause };
    // The replica reconnects in the same way as one that lost its session.
    sql.session = { value: 'lost', cause };
    sql.silentSince = context.at;
    // A deadline before `silentSince` means that no session timeout is running.
    sql.sessionEndsAt = context.at - 1;
    context.cancel('session-ends', sql);
    if (to === 'on') return null;
    stopReceivingCommits(replica);
    sql.isSynchronized = { value: false, cause };
    updatePossibleOwners(replica, cause);
    return null;
  });

/** Describes the data that a forced failover to a replica would lose. */
function describeDataLoss(replica: Replica<ButtonContext>): string {
  const lostCommits = lossByForcingTo(replica).gone;
  return lostCommits === 0 ? 'no data loss' : `lose ${describeCount(lostCommits, 'transaction')}`;
}

export const sqlServerActions: Actions = {
  hang: { targetKinds: ['sql-server'], perform: setProcessState('hung') },
  'hang-service': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'causesFault',
      (node) => `Freeze SQL Server on ${node}`,
      ({ sql }) => isSqlServerHealthy(sql),
    ),
    perform: setProcessState('hung'),
  },
  'hang-check': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'causesFault',
      (node) => `Stall the health check on ${node}`,
      ({ sql }) => isSqlServerHealthy(sql),
    ),
    perform: stallHealthCheck,
  },
  wake: {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'isRepair',
      (node) => `Resume SQL Server on ${node}`,
      ({ sql }) => !isSqlServerHealthy(sql) && sql.process.value !== 'stopped',
    ),
    perform: sqlServerAction((replica) => {
      const { context, sql } = replica;
      if (isSqlServerHealthy(sql)) return refuseAlreadyInState(context.plan, sql.id, 'responding');
      if (sql.process.value === 'stopped')
        return createRefusal(
          'not-running',
          `SQL Server is not running on ${replica.node.id}, so there is nothing to resume. Start the SQL Server service.`,
        );
      makeResponsive(replica);
      return null;
    }),
  },
  crash: {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'causesFault',
      (node) => `Crash SQL Server on ${node}`,
      ({ sql }) => sql.process.value !== 'stopped',
    ),
    perform: setProcessState('stopped'),
  },
  'stop-service': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'causesFault',
      (node) => `Stop SQL Server on ${node}`,
      ({ sql }) => sql.process.value === 'runs',
    ),
    perform: setProcessState('shut-down'),
  },
  'start-service': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'isRepair',
      (node) => `Start SQL Server on ${node}`,
      ({ sql }) => sql.process.value === 'stopped',
    ),
    perform: sqlServerAction((replica) => {
      const { context, sql } = replica;
      if (sql.process.value !== 'stopped')
        return refuseAlreadyInState(context.plan, sql.id, 'started');
      makeResponsive(replica);
      if (sql.isPrimary.value)
        relinquishPrimaryRole(replica, 'poll', 'SQL Server has restarted.', sql.process.cause);
      return null;
    }),
  },
  'suspend-copy': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'causesFault',
      (node) => `Suspend data movement to ${node}`,
      (replica) =>
        isServiceResponsive(replica.node) &&
        isSecondary(replica) &&
        replica.sql.movement.value === 'on',
    ),
    perform: setDataMovement('suspended'),
  },
  'resume-copy': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'isRepair',
      (node, { sql: { divergedCommits } }) =>
        divergedCommits === 0
          ? `Resume data movement to ${node}`
          : `Resume ${node} (discard ${describeCount(divergedCommits, 'transaction')})`,
      ({ sql, node }) => isServiceResponsive(node) && sql.movement.value === 'suspended',
    ),
    perform: setDataMovement('on'),
  },
  'fail-over': {
    targetKinds: ['sql-server'],
    button: sqlButton('isRepair', (node) => `Fail over to ${node}`, awaitsManualFailover),
    // While there is no primary replica, the previous primary is a valid target too.
    perform: replicaAction((replica) =>
      isSecondary(replica) || !isPrimaryOnline(replica).holds
        ? performManualFailover(replica)
        : primaryRefusal(replica),
    ),
  },
  'force-failover': {
    targetKinds: ['sql-server'],
    button: sqlButton(
      'isRepair',
      (node, replica) => `Force failover to ${node} (${describeDataLoss(replica)})`,
      (replica) =>
        forcedFailoverRefusal(replica) === null &&
        !listReplicas(replica.context).some(
          (other) => areOnSameSide(other, replica) && awaitsManualFailover(other),
        ),
    ),
    perform: replicaAction(performForcedFailover),
  },
};
