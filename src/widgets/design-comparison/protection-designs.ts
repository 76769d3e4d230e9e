// The designs and failures of the protection figure. The browser loads this file without the model.
import type { FigureVerdict } from '../verdict.ts';
import type { DesignState } from './design-state.ts';
import type { ProtectionSettings } from './settings.ts';

export type Spares = NonNullable<ProtectionSettings['spares']>;

export const PROTECTION_TITLE = 'Three failures, and what protects against each';
export const DELETED_MAILBOX = 'Kim';

export const PROTECTION_FAILURES = {
  'server-without-power': 'A four-hour power failure',
  'database-disk': 'The database disk fails',
  // Exchange retains a mailbox after an ordinary deletion.
  'mailbox-purged': 'A mailbox is permanently deleted',
} as const;

export const PROTECTION_DESIGNS = {
  none: {
    design: 'one-server',
    hasServer: false,
    hasCopy: false,
    name: 'None',
    lesson: 'With no spares, you must repair or restore.',
  },
  server: {
    design: 'scc',
    hasServer: true,
    hasCopy: false,
    name: 'Second server',
    lesson: 'A second server does not protect the data.',
  },
  copy: {
    design: 'lcr',
    hasServer: false,
    hasCopy: true,
    name: 'Second copy',
    lesson: 'A second copy does not protect the server.',
  },
  both: {
    design: 'ccr',
    hasServer: true,
    hasCopy: true,
    name: 'Both (cluster continuous replication, CCR)',
    lesson: 'Even with both spares, you still need a backup.',
  },
} as const;

export function sparesOf(hasServer: boolean, hasCopy: boolean): Spares {
  if (hasServer) return hasCopy ? 'both' : 'server';
  return hasCopy ? 'copy' : 'none';
}

/** One failure in one design. */
export interface ProtectionCase {
  readonly fault: keyof typeof PROTECTION_FAILURES;
  /** `failed` if the design needs a repair or a backup. */
  readonly tone: FigureVerdict['tone'];
  readonly verdict: string;
  readonly remedy: string;
  /** Any data loss that the verdict does not mention. */
  readonly loss: string;
  readonly state: DesignState;
}

export type ProtectionResults = Readonly<Record<Spares, readonly ProtectionCase[]>>;

export const describeProtectionCase = ({ verdict, remedy, loss }: ProtectionCase): string =>
  `${verdict}. ${remedy}${loss && `, with ${loss}`}.`;
