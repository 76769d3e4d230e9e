import { isEventId } from '../evidence-keys.ts';
import { AVAILABILITY_GROUP_EFFECTS } from './availability-groups.ts';
import { CLUSTER_CAUSES } from './cluster.ts';
import { CLUSTER_STATE_CAUSES } from './cluster-states.ts';
import { COMMAND_LISTINGS } from './command-listings.ts';
import { COMMAND_RESULTS } from './command-results.ts';
import { COPY_STATUS_CAUSES } from './copy-statuses.ts';
import { EXCHANGE_CAUSES } from './exchange.ts';
import { HOST_CAUSES } from './host.ts';
import { NETWORK_CAUSES } from './network.ts';
import { SQL_SERVER_CAUSES } from './sql-server.ts';
import type { StatedCause, StatedCauses } from './stated-cause.ts';

/** The lower layers come first, because their faults cause failures in the layers above. */
export const STATED_CAUSES: StatedCauses = {
  ...HOST_CAUSES,
  ...NETWORK_CAUSES,
  ...CLUSTER_CAUSES,
  ...SQL_SERVER_CAUSES,
  ...AVAILABILITY_GROUP_EFFECTS,
  ...EXCHANGE_CAUSES,
  ...CLUSTER_STATE_CAUSES,
  ...COPY_STATUS_CAUSES,
  ...COMMAND_RESULTS,
  ...COMMAND_LISTINGS,
};

/** The causes that the troubleshooting page lists and site search finds. */
export const LISTED_CAUSES = Object.entries(STATED_CAUSES).filter(
  ([, { level }]) => level !== 'listing',
);

/** Lists a cause's error codes and statuses, such as `error -550` or `copy status Failed`. */
export function listCodes({
  eseErrors = {},
  codes = [],
  copyStatuses = [],
}: StatedCause): readonly string[] {
  const ese = Object.entries(eseErrors).flatMap(([name, number]) => [
    `error ${number}`,
    `JET_err${name}`,
  ]);
  return [...new Set(ese), ...codes, ...copyStatuses.map((status) => `copy status ${status}`)];
}

/** Lists a cause's numbers that are not in the event ID table, such as `event 1090` or `error 823`. */
export function listOtherNumbers(
  { evidenceKeys, errors }: StatedCause,
  isInTable: (id: string) => boolean,
): readonly string[] {
  const labelled = (label: string, ids: readonly (string | number)[] = []): string[] =>
    ids
      .map(String)
      .filter((id) => isEventId(id) && !isInTable(id))
      .map((id) => `${label} ${id}`);
  return [...labelled('event', evidenceKeys), ...labelled('error', errors)];
}
