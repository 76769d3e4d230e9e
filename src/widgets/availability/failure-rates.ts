import type { SourceConfidenceLevel, Source } from '#model/parameters';

/** The failure rate of one kind of component, and the evidence for it. */
export interface FailureRate {
  /** The label shown in lists of outage causes. */
  readonly name: string;
  /** Failures per component per year. Null means that the caller supplies the rate. */
  readonly perYear: number | null;
  readonly confidence: SourceConfidenceLevel;
  readonly source?: Source;
  readonly note: string;
}

const DISK_FAILURE_STUDY: Source = {
  title: 'Schroeder and Gibson, Disk failures in the real world (FAST 2007)',
  address: 'https://www.usenix.org/legacy/event/fast07/tech/schroeder/schroeder_html/index.html',
};

/** Rates of random failures. Human error is excluded, except for unplugged cables. */
export const FAILURE_RATES = {
  server: {
    name: 'Server crash',
    perYear: null,
    confidence: 'assumption',
    note: 'The simulation assumes that each server crashes twice a year because of a fault in Windows or a driver. The server then writes a memory dump and restarts.',
  },
  'server-hardware': {
    name: 'Server hardware failure',
    perYear: 0.08,
    confidence: 'assumption',
    note: 'The simulation assumes that 8% of servers need a hardware repair each year. A failed server stays off until it is repaired.',
  },
  'mail-store': {
    name: 'Information Store crash',
    perYear: 3,
    confidence: 'assumption',
    note: 'The simulation assumes that the Information Store process crashes three times a year. A cluster restarts the process automatically. On a standalone server, an administrator must restart it.',
  },
  cable: {
    name: 'Network cable failure',
    perYear: 0.25,
    confidence: 'assumption',
    note: 'On average, each network connection fails once every 4 years, because of an unplugged cable or a faulty adapter or port.',
  },
  network: {
    name: 'Network failure',
    perYear: 0.125,
    confidence: 'assumption',
    note: 'The simulation assumes that each switch fails once every 8 years on average. If a scenario defines no switches for a network, this rate applies to the whole network.',
  },
  link: {
    name: 'Inter-site link failure',
    perYear: 0.5,
    confidence: 'assumption',
    note: 'On average, the link between the sites is cut once every 2 years, for example by construction work.',
  },
  'storage-path': {
    name: 'Storage cable failure',
    perYear: 0.25,
    confidence: 'assumption',
    note: 'The simulation assumes that a storage cable fails as often as a network cable.',
  },
  controller: {
    name: 'Array controller failure',
    perYear: 0.1,
    confidence: 'assumption',
    note: 'On average, each controller fails once every 10 years.',
  },
  array: {
    name: 'Disk array failure',
    perYear: 0.1,
    confidence: 'assumption',
    note: 'On average, the whole array fails once every 10 years. The data on its disks is not lost.',
  },
  disk: {
    name: 'Disk failure',
    perYear: 0.03,
    confidence: 'reported',
    source: DISK_FAILURE_STUDY,
    note: 'In the cited study, 2% to 4% of disks were commonly replaced each year, and up to 13% in some systems. The simulation assumes that the disks are not mirrored. A mirrored volume would fail less often.',
  },
  witness: {
    name: 'Witness failure',
    perYear: 0.25,
    confidence: 'assumption',
    note: 'On average, the file share witness fails once every 4 years.',
  },
  power: {
    name: 'Power feed failure',
    perYear: 0.25,
    confidence: 'assumption',
    note: 'On average, each power feed fails once every 4 years. Power failures occur only in scenarios that define power feeds.',
  },
} as const satisfies Record<string, FailureRate>;

export type FailureRateName = keyof typeof FAILURE_RATES;

/** Mean durations of recoveries that need no site visit. */
export const RECOVERY_DELAYS = {
  /** The time from crash to restart: a 4 GB memory dump at 20 MB per second (assumption). */
  meanRestartMs: 200_000,
  /** The time until an administrator notices an outage and responds remotely (assumption). */
  meanResponseMs: 600_000,
} as const;
