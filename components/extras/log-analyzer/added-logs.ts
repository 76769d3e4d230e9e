import {
  MAX_LOG_LENGTH,
  parseLog,
  type ParsedLog,
  type ProductMessagePattern,
} from '#log-analyzer';
import type { ReadFileWorkerResponse, ReadFileWorkerRequest } from './read-file.worker.ts';

/** A file, or pasted text that is too long to show in the input field. */
export interface AddedLog {
  readonly name: string;
  readonly size: number;
  /** The file, until it has been read. */
  file?: File | undefined;
  bytesRead?: number;
  log?: ParsedLog;
  warning?: string | undefined;
  problem?: string;
  /** True if this entry has only the event IDs of logs that were added before the reader left. */
  readonly isRestored?: true;
}

export const LOG_TOO_LONG_MESSAGE = `You can paste at most ${MAX_LOG_LENGTH.toLocaleString('en-GB')} characters. To analyse a longer log, save it as a file, and then add the file to this page.`;

/** Keeps the added logs. Files are read one at a time in a worker, to limit memory use. */
export class AddedLogStore {
  all: readonly AddedLog[] = [];
  readonly #productMessages: readonly ProductMessagePattern[];
  readonly #onChange: () => void;
  readonly #onProgress: () => void;
  #activeRead: { readonly added: AddedLog; readonly worker: Worker } | undefined;

  constructor(
    productMessages: readonly ProductMessagePattern[],
    onChange: () => void,
    onProgress: () => void,
  ) {
    this.#productMessages = productMessages;
    this.#onChange = onChange;
    this.#onProgress = onProgress;
  }

  /** True if there are no logs, or only a placeholder for earlier logs with no known event ID. */
  get hasNothingToAnalyse(): boolean {
    return this.all.every(({ isRestored, log }) => isRestored && log?.mentioned.length === 0);
  }

  /** Adds a placeholder with the event IDs of earlier logs. The next added log replaces it. */
  restore(eventIds: readonly string[]): void {
    const log = { ...parseLog(''), isTyped: true, mentioned: eventIds, writtenIds: eventIds };
    this.all = [{ name: 'Previously added logs', size: 0, log, isRestored: true }];
    this.#onChange();
  }

  addText(text: string): void {
    const name = this.#uniqueName('Pasted log');
    const result =
      text.length > MAX_LOG_LENGTH
        ? { problem: LOG_TOO_LONG_MESSAGE }
        : { log: parseLog(text, this.#productMessages, name) };
    this.#add({ name, size: text.length, ...result });
    this.#onChange();
  }

  addFiles(files: Iterable<File>): void {
    for (const file of files) {
      // Each server's ERRORLOG has the same name. Renaming a File does not copy its content.
      const name = this.#uniqueName(file.name);
      const namedFile = name === file.name ? file : new File([file], name);
      this.#add({ name, size: file.size, file: namedFile, bytesRead: 0 });
    }
    this.#readNext();
  }

  remove(removed: readonly AddedLog[]): void {
    this.all = this.all.filter((added) => !removed.includes(added));
    if (this.#activeRead && removed.includes(this.#activeRead.added)) this.#stopWorker();
    this.#readNext();
  }

  #add(added: AddedLog): void {
    this.all = [...this.all.filter(({ isRestored }) => !isRestored), added];
  }

  #uniqueName(name: string, copyNumber = 1): string {
    const unique = copyNumber === 1 ? name : `${name} (${copyNumber})`;
    return this.all.some((added) => added.name === unique)
      ? this.#uniqueName(name, copyNumber + 1)
      : unique;
  }

  #stopWorker(): void {
    this.#activeRead?.worker.terminate();
    this.#activeRead = undefined;
  }

  #readNext(): void {
    const added = this.all.find(({ file }) => file);
    if (added?.file && !this.#activeRead) this.#read(added, added.file);
    this.#onChange();
  }

  #read(added: AddedLog, file: File): void {
    const worker = new Worker(new URL('./read-file.worker.ts', import.meta.url), {
      type: 'module',
    });
    this.#activeRead = { added, worker };
    const receive = (reply: ReadFileWorkerResponse): void => {
      if (this.#activeRead?.worker !== worker) return;
      Object.assign(added, reply);
      if ('bytesRead' in reply) return this.#onProgress();
      added.file = undefined;
      this.#stopWorker();
      this.#readNext();
    };
    worker.addEventListener('message', ({ data }: MessageEvent<ReadFileWorkerResponse>) =>
      receive(data),
    );
    worker.addEventListener('error', () =>
      receive({
        problem:
          'The log analyser did not finish loading. Check your connection, and add the file again.',
      }),
    );
    worker.postMessage({
      file,
      productMessages: this.#productMessages,
    } satisfies ReadFileWorkerRequest);
  }
}
