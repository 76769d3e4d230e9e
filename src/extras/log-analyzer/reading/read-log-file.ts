import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import type { ProductMessagePattern } from '../evidence/other-products.ts';
import { LogReader, type ParsedLog } from './log-reader.ts';

declare const TextDecoder: new (encoding: string) => {
  decode(bytes: Uint8Array, options: { stream: boolean }): string;
};

export const MAX_FILE_BYTES = 500_000_000;

export interface LogFile {
  readonly name: string;
  readonly size: number;
  readonly chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

export type LogFileResult =
  | { readonly log: ParsedLog; readonly warning: string | undefined }
  | { readonly problem: string };

const SAVE_AS_UTF8 = 'Open the file in Notepad, select “Save As”, choose UTF-8, and add it again.';
const UNREADABLE_TEXT = `Some characters are unreadable, probably because the file is in an ANSI encoding, so events, times or names may be missing. ${SAVE_AS_UTF8}`;

function describeBinaryFile(bytes: Uint8Array, text: string): string | undefined {
  const start = String.fromCodePoint(...bytes.subarray(0, 8));
  if (start.startsWith('ElfFile') || start.endsWith('LfLe')) {
    return 'This is a binary event log. Open it in Event Viewer, select “Save All Events As”, and choose the XML or CSV format.';
  }
  if (start.startsWith('PK\u0003\u0004') || start.startsWith('\u001F\u008B')) {
    return 'The log analyser cannot read archives or Office documents. Extract the logs from the archive, or save the document as text, and then try again.';
  }
  const sample = text.slice(0, 2_000);
  if (/(?:[ -~]\0){8}/.test(sample)) {
    return `The file appears to be UTF-16 without a byte order mark. ${SAVE_AS_UTF8}`;
  }
  const controls = sample.match(/(?![\t\n\r])\p{Cc}/gu)?.length ?? 0;
  return controls > sample.length / 20
    ? 'This is not a text file. Export the log as text, CSV, XML or JSON, and add that file.'
    : undefined;
}

/** Reads a log file one chunk at a time. ERRORLOG and cluster.log are UTF-16 with a byte order mark. */
export async function readLogFile(
  file: LogFile,
  productMessages: readonly ProductMessagePattern[],
  onProgress: (bytesRead: number) => void = () => {},
): Promise<LogFileResult> {
  if (file.size === 0) return { problem: 'The file is empty.' };
  if (file.size > MAX_FILE_BYTES) {
    return {
      problem: `The file is larger than the limit of ${MAX_FILE_BYTES / 1e6} MB. Export a shorter period, for example with “Get-ClusterLog -TimeSpan 60”.`,
    };
  }
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  const reader = new LogReader(file.name, productMessages);
  let bytesRead = 0;
  let warning: string | undefined;
  for await (const bytes of file.chunks) {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');
    const text = decoder.decode(bytes, { stream: true });
    const problem = bytesRead === 0 ? describeBinaryFile(bytes, text) : undefined;
    if (problem !== undefined) return { problem };
    if (text.includes('\uFFFD')) warning = UNREADABLE_TEXT;
    reader.add(text);
    bytesRead += bytes.length;
    onProgress(bytesRead);
  }
  return { log: reader.finish(), warning };
}
