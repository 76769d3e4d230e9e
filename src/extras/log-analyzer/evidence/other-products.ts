/** Patterns for log lines from programs other than Windows, SQL Server and Exchange. */
const OTHER_PROGRAM = new RegExp(
  [
    // Syslog process IDs and kernel messages.
    /[a-z_]\[\d+\]|\bkernel: /,
    // JSON and bracketed log levels.
    /^\s*\{"|\[(?:info|note|notice|warn) ?\]/,
    // Redis, PostgreSQL, MySQL and web servers.
    /^\d+:[XMSC] |\[\d+\] (?:LOG|FATAL|ERROR):|ERROR \d+ \(\w{5}\)|\[MY-\d|HTTP\/\d(?:\.\d)?" \d{3} /,
    /\b(?:corosync|pacemaker|keepalived|patroni|etcd\w*|raft|sentinel|redis|rabbitmq|kube\w*|dhcp|wsrep|galera|mysqld?|mongod(?:b)?|postgres(?:ql)?|proxmox|drbd|elasticsearch|vsphere ha)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);
/** Matches Windows and SQL Server lines, which are kept even if they also name another program. */
const WINDOWS_KEYWORDS =
  /failover ?cluster|clussvc|the cluster service|cluster(?:ed)? (?:resource|role) ['‘"]|availability group|sql server|msexchange/i;

export const isFromUnrelatedProgram = (line: string): boolean =>
  OTHER_PROGRAM.test(line) && !WINDOWS_KEYWORDS.test(line);

/** The literal parts of a product's log message. Up to 120 characters can separate the parts. */
export type ProductMessagePattern = readonly string[];

/** Returns the indices of the product messages that a text contains. */
export type ProductMessageMatcher = (text: string) => readonly number[];

const escapePart = (part: string): string =>
  part.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(/\s+/g, '\\s+');

export function createProductMessageMatcher(
  messages: readonly ProductMessagePattern[],
): ProductMessageMatcher {
  if (messages.length === 0) return () => [];
  const patterns = messages.map(
    (parts) => new RegExp(parts.map(escapePart).join('[^]{1,120}?'), 'i'),
  );
  // Most entries match no message, and one combined search shows that much faster.
  const anyMessage = new RegExp(patterns.map(({ source }) => source).join('|'), 'i');
  return (text) =>
    anyMessage.test(text)
      ? patterns.flatMap((pattern, index) => (pattern.test(text) ? [index] : []))
      : [];
}
