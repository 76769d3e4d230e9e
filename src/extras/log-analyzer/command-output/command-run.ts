import type { OutputRecord } from './output-record.ts';
import { kindOfCommand, type OutputKind } from './verdicts.ts';

/** Matches the parts of a command that do not change which objects it lists. */
const FORMATTING = /\|\s*(?:f[lt]|format-\w+)\b[^;]*$|-identity\b|["']/g;
const MAX_NAMES = 1_000;

/** A pasted command. It identifies only the output with the first headings that follow it. */
export class CommandRun {
  readonly kind: OutputKind | undefined;
  /** Undefined if the same line can ask about other objects: it has a variable, or is not the whole command. */
  readonly #query: string | undefined;
  readonly #countsByName = new Map<string, number>();
  #headings: string | undefined;

  constructor(line: string) {
    this.kind = kindOfCommand(line);
    const query = line.toLowerCase().replaceAll(FORMATTING, '').replaceAll(/\s/g, '');
    this.#query = /get-|test-|>cluster/.test(query) && !/\$[a-z]/.test(query) ? query : undefined;
  }

  printed({ keys }: OutputRecord): boolean {
    return (this.#headings ??= keys.join()) === keys.join();
  }

  /**
   * Returns a key that the next record shares with the same object in another run of this command.
   * A name alone is not enough, because every server can have a storage group called SG1.
   */
  identify({ name, cells }: OutputRecord): string | undefined {
    if (this.#query === undefined || this.#countsByName.size >= MAX_NAMES) return undefined;
    const count = (this.#countsByName.get(name) ?? 0) + 1;
    this.#countsByName.set(name, count);
    return [this.#query, name, count, ...Object.keys(cells).sort()].join('\n');
  }
}
