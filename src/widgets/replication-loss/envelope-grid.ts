import type { Suspension } from './dumpster.ts';

const MAX_ENVELOPES = 1_000;
const MIN_ROWS = 7;
const COLUMNS_PER_ROW = 2;

/** The missing mail as a grid of envelopes. The grid keeps its shape, and zooms out when it is full. */
export interface EnvelopeGrid {
  /** The same for every suspension, so that a larger loss always has more envelopes. */
  readonly messagesPerEnvelope: number;
  readonly rows: number;
  readonly columns: number;
  readonly redelivered: number;
  readonly lost: number;
  /** The number of places inside the dumpster's outline. */
  readonly capacity: number;
}

export function envelopeGridOf(shown: Suspension, all: readonly Suspension[]): EnvelopeGrid {
  const mostMessages = Math.max(
    ...all.map((suspension) => suspension.messagesLost + suspension.redelivered),
  );
  let messagesPerEnvelope = 1;
  while (mostMessages / messagesPerEnvelope > MAX_ENVELOPES) messagesPerEnvelope *= 10;
  const envelopesFor = (messages: number): number =>
    messages === 0 ? 0 : Math.max(1, Math.floor(messages / messagesPerEnvelope));
  const redelivered = envelopesFor(shown.redelivered);
  const lost = envelopesFor(shown.messagesLost);
  const capacity =
    lost > 0
      ? redelivered
      : envelopesFor(Math.max(...all.map((suspension) => suspension.redelivered)));
  const rows = Math.max(MIN_ROWS, Math.ceil(Math.sqrt((capacity + lost) / COLUMNS_PER_ROW)));
  return {
    messagesPerEnvelope,
    rows,
    columns: rows * COLUMNS_PER_ROW,
    redelivered,
    lost,
    capacity,
  };
}
