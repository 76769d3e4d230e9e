import type { OutputRecord } from './output-record.ts';
import { kindOfCommand, type OutputKind } from './verdicts.ts';

/** A pasted command. It identifies only the output with the first headings that follow it. */
export class CommandRun {
  readonly kind: OutputKind | undefined;
  #headings: string | undefined;

  constructor(line: string) {
    this.kind = kindOfCommand(line);
  }

  printed({ keys }: OutputRecord): boolean {
    return (this.#headings ??= keys.join()) === keys.join();
  }
}
