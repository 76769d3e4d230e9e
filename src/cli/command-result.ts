import { RunLimitError } from '#model';
import { ContentError, UnknownNameError } from '#authoring/problems';
import { UsageError } from './simulate/arguments.ts';

/** The output and exit code of a command. */
export interface CommandResult {
  readonly code: 0 | 1 | 2;
  readonly output: string;
  /** The text for stderr, which stays visible when the output is piped to another program. */
  readonly errorOutput: string;
}

/** Returns the result for invalid input: an error message and exit code 2. */
export const invalidInputResult = (errorOutput: string): CommandResult => ({
  code: 2,
  output: '',
  errorOutput,
});

/** Runs a command and converts errors caused by invalid input into a result with exit code 2. */
export function catchInputErrors(command: () => CommandResult): CommandResult {
  try {
    return command();
  } catch (error) {
    const isInputError =
      error instanceof UsageError ||
      error instanceof UnknownNameError ||
      error instanceof ContentError ||
      error instanceof RunLimitError;
    if (!isInputError) throw error;
    return invalidInputResult(error.message);
  }
}

/** Prints a command's result and sets the exit code. */
export function printCommandResult({ code, output, errorOutput }: CommandResult): void {
  if (output !== '') console.log(output);
  if (errorOutput !== '') console.error(errorOutput);
  process.exitCode = code;
}
