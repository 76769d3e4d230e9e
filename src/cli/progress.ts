import type { WriteStream } from 'node:tty';

/** A callback that receives the current step and how many of its items are done. */
export type ProgressCallback = (step: string, done: number, total: number) => void;

const REPORT_INTERVAL_MS = 2_000;

/** Returns a callback that prints the progress of slow steps, reusing one line in a terminal. */
export function createProgressReporter(
  stream: Pick<WriteStream, 'write'> & Partial<Pick<WriteStream, 'isTTY'>>,
  now: () => number = Date.now,
): ProgressCallback {
  let lastReportAt = now();
  return (step, done, total) => {
    if (stream.isTTY && done === total) stream.write('\r\u001B[K');
    if (now() - lastReportAt < REPORT_INTERVAL_MS || done === total) return;
    lastReportAt = now();
    const line = `${step}: ${done} of ${total} (${Math.floor((100 * done) / total)}%)`;
    stream.write(stream.isTTY ? `\r\u001B[K${line}` : `${line}\n`);
  };
}
