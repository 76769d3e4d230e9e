// Collects problems with the places where an author can find them.
import { nextFrame } from './page.ts';

/** Only stops a wait for something that never happens. It is long enough for a busy machine. */
const PATIENCE_MS = 60_000;
/** Once the test is certain to fail, it has to end before its timeout. */
const PATIENCE_AFTER_FAILURE_MS = 500;
const QUOTED_WORDS = 10;

/** Returns the first words of an element, in quotation marks. */
export function quote({ textContent }: Element): string {
  const words = textContent.trim().split(/\s+/);
  return `“${words.slice(0, QUOTED_WORDS).join(' ')}${words.length > QUOTED_WORDS ? '…' : ''}”`;
}

export class Report {
  /** Maps each problem to its message, which names the first place that has it. */
  readonly #messages = new Map<string, string>();

  get messages(): string[] {
    return [...this.#messages.values()];
  }

  add(place: string, problems: readonly string[]): void {
    for (const problem of problems)
      if (!this.#messages.has(problem))
        this.#messages.set(problem, `${place} (${innerWidth}×${innerHeight}): ${problem}`);
  }

  /** Repeats a check in each frame until it finds no problem. Returns false if it never passes. */
  async waitFor(place: string, check: () => readonly string[]): Promise<boolean> {
    const patience = this.#messages.size > 0 ? PATIENCE_AFTER_FAILURE_MS : PATIENCE_MS;
    const deadline = performance.now() + patience;
    let problems = check();
    for (let frames = 0; problems.length > 0; frames += 1) {
      if (frames > 10 && performance.now() > deadline) break;
      await nextFrame();
      problems = check();
    }
    this.add(place, problems);
    return problems.length === 0;
  }
}

/** Returns the messages of the conditions that do not hold. */
export const failed = (conditions: Readonly<Record<string, unknown>>): string[] =>
  Object.keys(conditions).filter((message) => !conditions[message]);
