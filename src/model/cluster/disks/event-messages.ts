import { getOrThrow } from '#helpers';
import { defineDetailLevelMessage, defineLogOnlyMessage } from '../../handlers.ts';
import { turningPoint } from '../../core/wording/headlines.ts';
import { withoutDriveLetterColon } from '../../core/wording/names.ts';
import { describeDuration } from '../../core/wording/time.ts';
import { eventIdsForAllVersions } from '../../core/wording/windows-events.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import { hasPersistentReservations } from './reservations.ts';

interface DiskEvents {
  /** The disk's owner removes the persistent reservation key of a challenging node (`of`). */
  'registration-removed': { node: string; disk: string; of: string };
  'reservation-renewed': { node: string; disk: string };
  'reservation-lost': { node: string; disk: string };
  /** The owner node releases the quorum disk during arbitration because clients cannot reach it. */
  'quorum-given-up': { node: string; disk: string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends DiskEvents {}
}

export function describeReservationRenewalPeriod({ scenario }: Plan): string {
  return describeDuration(scenario.parameters.reservationRenewalPeriod);
}

const letterOf = (plan: Plan, disk: string): string =>
  withoutDriveLetterColon(getOrThrow(plan.diskOf, disk).letter);

export const diskEventMessages = {
  'registration-removed': defineLogOnlyMessage(({ values }, plan) => ({
    text: `${values.node} removes ${values.of}’s reservation key`,
    why: `A node without a registered key cannot reserve the disk. The simulation assumes that the owner of the quorum disk removes other nodes’ keys every ${describeReservationRenewalPeriod(plan)}.`,
  })),
  'reservation-renewed': defineDetailLevelMessage(({ values }, plan) => ({
    text: `${values.node} renews its SCSI reservation on disk ${letterOf(plan, values.disk)}`,
    why: hasPersistentReservations(plan)
      ? `The simulation assumes that the node renews the reservation every ${describeReservationRenewalPeriod(plan)}.`
      : `The bus reset cleared the reservation. However, ${values.node} is still running and renews the reservation every ${describeReservationRenewalPeriod(plan)}, so it keeps the disk.`,
  })),
  'reservation-lost': {
    logLevel: 'step',
    windowsEventIds: eventIdsForAllVersions(1038),
    describe: ({ values, why }, plan) => ({
      text: `${values.node} cannot renew its SCSI reservation on disk ${letterOf(plan, values.disk)}`,
      why,
    }),
  },
  'quorum-given-up': ({ values }, plan) => ({
    text: `${values.node} gives up its SCSI reservation on disk ${letterOf(plan, values.disk)}`,
    headline: turningPoint('pending', `${values.node} gives up the quorum disk`),
    why: `Clients cannot reach ${values.node}, so it lets a connected node take the quorum disk. Microsoft documents this failover for Windows Server 2003, and the simulation assumes its timing.`,
  }),
} satisfies EventMessagesByKind<keyof DiskEvents>;
