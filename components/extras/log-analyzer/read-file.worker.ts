// Reads one log file off the main thread and reports its progress.
import { readLogFile, type LogFileResult, type ProductMessagePattern } from '#log-analyzer';

export interface ReadFileWorkerRequest {
  readonly file: File;
  readonly productMessages: readonly ProductMessagePattern[];
}

export type ReadFileWorkerResponse = LogFileResult | { readonly bytesRead: number };

const PROGRESS_STEPS = 100;
/** Each read has a fixed cost, so smaller chunks make a large file slow. */
const CHUNK_BYTES = 1_000_000;

async function* readChunks(file: File): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < file.size; start += CHUNK_BYTES)
    yield new Uint8Array(await file.slice(start, start + CHUNK_BYTES).arrayBuffer());
}

const reply = (message: ReadFileWorkerResponse): void => self.postMessage(message);

self.addEventListener('message', ({ data }: MessageEvent<ReadFileWorkerRequest>) => {
  let reportedBytes = 0;
  const onProgress = (bytesRead: number): void => {
    if (bytesRead - reportedBytes < data.file.size / PROGRESS_STEPS) return;
    reportedBytes = bytesRead;
    reply({ bytesRead });
  };
  const { name, size } = data.file;
  readLogFile({ name, size, chunks: readChunks(data.file) }, data.productMessages, onProgress).then(
    reply,
    () =>
      reply({
        problem:
          'The file could not be read. If you selected a folder, select the files in it instead. If another program is writing to the file, use a copy of the file.',
      }),
  );
});
