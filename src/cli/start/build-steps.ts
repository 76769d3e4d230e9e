import type { WriteStream } from 'node:tty';
import type { BuildProgress } from '#hosting';

const STEPS = {
  content: 'Checking the content',
  scripts: 'Bundling the scripts',
  pages: 'Running the simulations and writing the pages',
  search: 'Preparing search',
} as const;

/** Prints the first step of a build. Returns a function that prints each later one, with a count in a terminal. */
export function printBuildSteps(
  stream: Pick<WriteStream, 'write'> & Partial<Pick<WriteStream, 'isTTY'>>,
): (progress: BuildProgress) => void {
  const names = Object.keys(STEPS);
  let current: string | undefined;
  const print = (step: keyof typeof STEPS, count = ''): void => {
    const line = `[${names.indexOf(step) + 1}/${names.length}] ${STEPS[step]}`;
    if (step !== current) stream.write(`${stream.isTTY ? '\u001B[K' : ''}${line}\n`);
    // The count has a line of its own, because a step can wrap in a narrow terminal.
    if (count && stream.isTTY) stream.write(`\u001B[K      ${count}\r`);
    current = step;
  };
  print('content');
  return (progress) =>
    print(progress.step, 'done' in progress ? `${progress.done + 1} of ${progress.total}` : '');
}
