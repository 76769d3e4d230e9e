import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runAvailabilityCommand } from '../../src/cli/availability/availability-command.ts';
import { createProgressReporter } from '../../src/cli/progress.ts';
import { createTempContent } from '../authoring/support/content.ts';
import { projectRoot } from './support/simulate.ts';

const runCommand = (...args: readonly string[]) => runAvailabilityCommand(args, [projectRoot]);

test('the command prints the availability, its confidence interval and the downtime by cause', () => {
  const { code, output } = runCommand('one-server', '--years', '50');
  expect(code).toBe(0);
  expect(output).toMatch(
    /Availability +99\.\d{4}% \(95% confidence interval: 99\.\d{4}% to 99\.\d{4}%\)/,
  );
  expect(output).toMatch(/Information Store crash +\d+\.\d min/);
});

test('--json prints the same results for the same arguments', () => {
  const args = ['one-server', '--years', '50', '--seed', '7', '--comes-after', '2h', '--json'];
  const { output } = runCommand(...args);
  const { availability, interval, minutesAYear, byKind, ...inputs } = JSON.parse(output) as Record<
    string,
    unknown
  >;
  expect(inputs).toMatchObject({
    scenario: 'one-server',
    years: 50,
    seed: 7,
    comesAfterMs: 7_200_000,
  });
  expect([availability, interval, minutesAYear, byKind]).not.toContain(undefined);
  expect(runCommand(...args).output).toBe(output);
});

test('the command reports progress during a slow simulation', () => {
  const lines: string[] = [];
  let now = 0;
  const reportProgress = createProgressReporter(
    { write: (line: string) => lines.push(line) > 0 },
    () => (now += 700),
  );
  runAvailabilityCommand(['one-server', '--years', '8'], [projectRoot], reportProgress);
  expect(lines).toEqual(['Years: 3 of 8 (37%)\n', 'Years: 6 of 8 (75%)\n']);
});

test('the command rejects a simulation that would take hours and suggests a value for --years', () => {
  const names = Array.from({ length: 8 }, (_, index) => `NODE${index + 1}`);
  const groups = Array.from(
    { length: 20 },
    (_, index) => `{ id: G${index}, owner: NODE1, resources: [{ id: r${index}, type: generic }] }`,
  );
  const { root: folder } = createTempContent({
    'large.yaml': `title: Eight nodes with twenty groups
version: 1
profile: windows-server-2008
seed: 1
start: 60s
subject: G0
nodes: [${names.map((id) => `{ id: ${id} }`).join(', ')}]
networks: [{ id: private, role: internal }, { id: public, role: mixed }]
storage: { id: array, disks: [{ id: D, letter: 'D:', holds: data }] }
quorum: node-majority
groups: [${groups.join(', ')}]
`,
  });
  expect(runCommand(join(folder, 'large.yaml'))).toEqual({
    code: 2,
    output: '',
    errorOutput:
      'simulating 10000 years with 8 nodes and 20 resource groups would take hours; use --years 1562 or fewer',
  });
});

test.each([
  [['one-sever'], 'there is no scenario "one-sever"; did you mean "one-server"?'],
  [[], 'specify a scenario, such as scc-two-nodes; use --help to see the options'],
  [['lcr', '--years', '100001'], '--years 100001: expected a whole number from 1 to 100000'],
  [['lcr', '--crashes', 'often'], '--crashes often: expected a whole number from 0 to 100'],
  [['lcr', '--comes-after', '1s'], '--comes-after 1s: expected a duration from 1m to 30d'],
  [['lcr', 'night'], 'unexpected argument "night"; specify only one scenario'],
])('the arguments %j exit with code 2 and an explanation', (args, errorOutput) => {
  expect(runCommand(...args)).toEqual({ code: 2, output: '', errorOutput });
});
