import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

/** An `echo` without quotes or special characters, which `sh` and `cmd.exe` print alike. */
const PORTABLE_ECHO = /^echo [\w ,.]+$/;

test('every script announces a silent build before it starts', () => {
  const precedingCommands = Object.values(manifest.scripts).flatMap((script) => {
    const commands = script.split(' && ');
    return commands.flatMap((command, index) =>
      command.endsWith(' --silent') ? [commands[index - 1] ?? ''] : [],
    );
  });
  expect(precedingCommands).not.toEqual([]);
  expect(precedingCommands.filter((command) => !PORTABLE_ECHO.test(command))).toEqual([]);
});
