import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { loadScenario } from '#authoring';
import { HOUR, INVARIANTS } from '#model';
import { buildSimulateShellCommand } from '#presentation';
import { describeRunFailures } from '../../src/cli/simulate/simulate-command.ts';
import { runSimulate, runSimulateForJson, simulationOf } from './support/simulate.ts';

describe('simulate options', () => {
  test('without --do or --try, simulate performs the scenario’s first scripted run', () => {
    const { actions, scenario, version, seed } = runSimulateForJson('scc-two-nodes');
    expect({ actions, scenario, version, seed }).toEqual({
      actions: [{ at: 60_200, action: 'power-off NODE1' }],
      scenario: 'scc-two-nodes',
      version: 2,
      seed: 1,
    });
  });

  test('--do times are measured from the beginning of the scenario and sorted', () => {
    const { actions } = runSimulateForJson(
      'scc-two-nodes --do "2m power-on node1" --do "1m power-off NODE1"',
    );
    expect(actions).toEqual([
      { at: 60_000, action: 'power-off NODE1' },
      { at: 120_000, action: 'power-on NODE1' },
    ]);
  });

  test('--try starts a scripted run at the scenario’s start time, and combines with --do', () => {
    const { actions } = runSimulateForJson(
      'scc-two-nodes --try planned-move --do "5m cut private"',
    );
    expect(actions.map(({ at }) => at)).toEqual([60_200, 300_000]);
  });

  test('a file path relative to the working directory is accepted instead of a name', () => {
    const { scenario } = runSimulateForJson('src/scenarios/scc-split.yaml');
    expect(scenario).toBe('scc-split');
  });

  test('--set and --seed override the parameters and the seed', () => {
    const runWith = (regroup: string) =>
      runSimulateForJson(
        `scc-two-nodes --do "60.2s power-off NODE1" --set regroupDuration=${regroup} --seed 7`,
      );
    const { parameters, seed, outcome } = runWith('5s');
    expect(parameters['regroupDuration']).toBe(5_000);
    expect(seed).toBe(7);
    expect(outcome.downtimeMs - runWith('3s').outcome.downtimeMs).toBe(2_000);
  });

  test('--profile applies its defaults, except where the scenario sets a value', () => {
    const { parameters, profile } = runSimulateForJson(
      'one-server --profile windows-server-2008 --do "1m power-off SERVER1"',
    );
    const { heartbeatPeriod, restartThreshold } = parameters;
    expect([profile, heartbeatPeriod, restartThreshold]).toEqual(['windows-server-2008', 1_000, 0]);
  });

  test('--set applies to parameters that control resource behaviour', () => {
    const crashCommand = 'scc-two-nodes --do "1m crash information-store" --set restartThreshold=0';
    const kindsOf = (line: string) => runSimulateForJson(line).occurrences.map(({ kind }) => kind);
    expect(kindsOf(crashCommand)).not.toContain('failover-started');
    expect(kindsOf(`${crashCommand} --set exchangeServicesAffectGroup=on`)).toContain(
      'failover-started',
    );
  });

  test('the command generated for a run reproduces that run', () => {
    const { execution } = simulationOf('scc-two-nodes --do "60.2s power-off NODE1" --seed 7').run;
    const generatedCommand = buildSimulateShellCommand(execution.run).replace(
      'npm run --silent simulate -- ',
      '',
    );
    const rerun = runSimulateForJson(generatedCommand);
    expect(rerun.seed).toBe(7);
    expect(rerun.occurrences.map(({ at, kind }) => `${at} ${kind}`)).toEqual(
      execution.occurrences.map(({ at, kind }) => `${at} ${kind}`),
    );
  });

  test('--until includes events at exactly the given time', () => {
    const { occurrences } = runSimulateForJson('scc-two-nodes');
    const nodeDownEvent = occurrences.find(({ kind }) => kind === 'node-declared-down');
    const kindsUntil = (instant: number): string[] =>
      runSimulateForJson(`scc-two-nodes --until ${instant}ms`).occurrences.map(({ kind }) => kind);
    expect(kindsUntil(nodeDownEvent?.at ?? 0)).toContain('node-declared-down');
    expect(kindsUntil((nodeDownEvent?.at ?? 0) - 1)).not.toContain('node-declared-down');
  });

  test('--until with a plus sign is measured from the first action', () => {
    expect(runSimulateForJson('scc-two-nodes --until +10s').end.at).toBe(70_200);
    expect(runSimulate('scc-two-nodes --until +0s').output).not.toContain('no actions ran');
  });

  test('the output explains an --until time that is before the first action', () => {
    const { code, output } = runSimulate('scc-two-nodes --until 10s');
    expect(code).toBe(0);
    expect(output).toContain(
      'The simulation ended at 10s, so no actions ran. The first action is scheduled for 60.2s.',
    );
    expect(output).toContain('Expected results (for the whole run');
  });

  test('the same command produces identical output twice', () => {
    expect(runSimulate('scc-storage --json')).toEqual(runSimulate('scc-storage --json'));
  });
});

describe('simulate exit codes', () => {
  test('a failed expectation is reported with exit code 1', () => {
    const result = runSimulate('scc-two-nodes --set recoveryDurationPerLog=5s');
    expect(result.code).toBe(1);
    expect(result.errorOutput).toMatch(
      /^scc-two-nodes: expected an outage of at most 45\.2s, but the result was 13\d\.\d+s$/,
    );
    expect(result.output).toMatch(
      /^ {2}FAIL {2}expected an outage of at most 45\.2s, but the result was/m,
    );
  });

  test('each violated invariant is reported once, at its first violation', () => {
    onTestFinished(() => void vi.restoreAllMocks());
    for (const [index, invariant] of INVARIANTS.slice(0, 2).entries())
      vi.spyOn(invariant, 'findViolation').mockImplementation((_plan, { service }) =>
        service.value === 'online' ? null : `rule ${index} fails while ${service.value}`,
      );
    const { code, errorOutput } = runSimulate('scc-two-nodes');
    expect(code).toBe(1);
    expect(errorOutput.match(/invariant violated.*/g)).toEqual([
      'invariant violated at 60200 ms (seed 1): rule 0 fails while down',
      'invariant violated at 60200 ms (seed 1): rule 1 fails while down',
    ]);
  });

  test('a violated invariant is reported with a command and a link that reproduce it', () => {
    const simulation = simulationOf('scc-two-nodes --do "60.2s power-off NODE1"');
    const invariantViolations = [{ at: 97_200, message: 'two nodes write to one disk' }];
    const [message, command, link] = describeRunFailures({ ...simulation, invariantViolations });
    expect(message).toBe(
      'scc-two-nodes: invariant violated at 97200 ms (seed 1): two nodes write to one disk',
    );
    expect(command).toMatch(
      /^ {2}npm run --silent simulate -- scc-two-nodes .*"60\.2s power-off NODE1"$/,
    );
    expect(link).toBe('  #run=scc-two-nodes@2;at=97200;do=60200:power-off+NODE1');
  });

  test.each(
    Object.entries({
      '': 'no scenario specified; enter a scenario name or file path (use --list to see the scenarios, or --help to see the options)',
      'scc-two-node': 'there is no scenario "scc-two-node"; did you mean "scc-two-nodes"?',
      'nothing.yaml': 'cannot find the file nothing.yaml; check the path',
      'content/': 'content/ is a folder; enter the path of a scenario file',
      'scc-split x':
        'unexpected argument "x"; put each action in quotes, such as --do "60.2s power-off NODE1"',
      'scc-split --tri x': 'there is no option --tri; did you mean "--try"?',
      'scc-split --try cut':
        'scenario "scc-split" has no "try" entry named "cut"; did you mean "cut-the-heartbeat"?',
      'scc-split --do': 'the --do option requires a value; use --help to see the options',
      'scc-split --do "1s cut privat"':
        '--do: "privat" is not a valid target for `cut`; did you mean "private"?',
      'scc-split --do "1 cut private"':
        '--do: "1" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d (did you mean "1s"?)',
      'scc-split --do "5000d cut private"':
        '--do "5000d cut private": a run can last at most 11 years; choose an earlier time',
      'scc-split --set regroupDuration':
        '--set regroupDuration: expected NAME=VALUE, such as regroupDuration=5s',
      'scc-split --set regroupDuraton=3s':
        '--set: there is no parameter "regroupDuraton"; did you mean "regroupDuration"?',
      'scc-split --set SameSubnetThreshold=3':
        '--set: there is no parameter "SameSubnetThreshold"; did you mean "missedHeartbeatsUntilNodeDown"?',
      'scc-split --set AutoFailbackType=allow':
        '--set: "AutoFailbackType" is a cluster property, not a parameter; set it with an action: --do "TIME set GROUP.AutoFailbackType VALUE"',
      'scc-split --set regroupDuration=3d':
        '--set: regroupDuration cannot be "3d"; use a value from 100ms to 30s',
      'scc-split --set groupFailoverPeriod=90m':
        '--set: groupFailoverPeriod cannot be "90m"; use a whole number of hours, such as 2h',
      'scc-split --seed -1': "Option '--seed' argument is ambiguous; use --help to see the options",
      'scc-split --seed x': '--seed x: expected a whole number from 0 to 4294967295',
      'scc-split --until 7': '--until: "7" is not a valid duration',
      'scc-split --until 5000d':
        '--until 5000d: a run can last at most 11 years; choose an earlier time',
      'scc-split --profile windows-server-2007':
        '--profile: "windows-server-2007" is not a valid profile; did you mean "windows-server-2008"?',
      'scc-split --set heartbeatPeriod=2s':
        '--set: defenceMargin (1.2s) must be at least heartbeatPeriod (2s), because two nodes can detect the same failure up to one heartbeat interval apart; set defenceMargin to 2s or more, or set heartbeatPeriod to 1.2s or less',
      'scc-split --set arbitrationReserveDelay=15s --set arbitrationOnlineDelay=12s':
        '--set: arbitrationOnlineDelay (12s) must be at least arbitrationReserveDelay (15s)',
    }),
  )('invalid input exits with code 2 and a one-line message: %s', (line, message) => {
    const { code, output, errorOutput } = runSimulate(line);
    expect([code, output]).toEqual([2, '']);
    expect(errorOutput).toContain(message);
    expect(errorOutput.split('\n')).toHaveLength(1);
  });

  test('an invalid scenario file exits with code 2 and a line for each error', () => {
    const { code, errorOutput } = runSimulate(
      'tests/authoring/mistakes/content/scenarios/wrong.yaml',
    );
    expect(code).toBe(2);
    expect(errorOutput.split('\n').length).toBeGreaterThan(10);
    expect(errorOutput).toContain(
      'tests/authoring/mistakes/content/scenarios/wrong.yaml:4:1: unknown key "strat" in a scenario',
    );
  });
});

describe('simulate JSON output', () => {
  const data = runSimulateForJson('scc-two-nodes');

  test('the JSON output includes every event with its causes, values and messages', () => {
    expect(data.occurrences[0]).toEqual({
      id: 0,
      at: 60_200,
      kind: 'node-powered-off',
      subject: 'NODE1',
      because: [],
      rule: null,
      values: { node: 'NODE1' },
      text: expect.stringMatching(/\w/),
      why: expect.stringMatching(/\w/),
    });
    for (const [index, { id, because, text, why }] of data.occurrences.entries()) {
      expect(id).toBe(index);
      expect(because.every((cause) => cause < id)).toBe(true);
      expect([text, why].every((sentence) => sentence.length > 0)).toBe(true);
    }
  });

  test('the JSON output includes the outcome and the final cluster state', () => {
    expect(data.outcome.outages).toEqual([{ from: 60_200, to: 60_200 + data.outcome.downtimeMs }]);
    expect(data.outcome.messagesLost).toBe(0);
    expect(data.outcome.phases.map(({ key }) => key)).toContain('arbitration');
    expect(data.end.nodes['NODE1']).toEqual({ state: 'off' });
    expect(data.end.groups['EXMBX']).toMatchObject({
      state: 'online',
      owner: 'NODE2',
      resources: { 'mailbox-database': 'online' },
    });
    const last = data.occurrences.at(-1);
    expect(data.end.at).toBe((last?.at ?? 0) + 60_000);
  });

  test.each([
    ['scc-two-nodes', [], {}],
    ['starting-forced --try forced', [], { commits: 6_000 }],
    ['lcr --try log-disk-dies', [], { edits: 1 }],
    ['lcr --try mailbox-is-purged', [], { mailboxes: 1 }],
    ['faults-one-server --try log-disk', [], { messages: 11_520 }],
    ['one-server', ['60.2s fail E', '60.2s fail L'], { sinceBackupMs: 12 * HOUR }],
    [
      'dag-two-sites',
      [1, 2, 3, 4].map((node) => `1h fail DB1.MBX${node}`),
      { sinceBackupMs: HOUR },
    ],
  ])('the JSON output of %s %j reports the loss %j', (command, actions, loss) => {
    const none = { mailboxes: 0, messages: 0, edits: 0, logs: 0, commits: 0, sinceBackupMs: null };
    const { outcome } = runSimulateForJson(
      [command, ...actions.map((action) => `--do "${action}"`)].join(' '),
    );
    expect(outcome.dataLost).toEqual({ ...none, ...loss });
  });

  test.each([
    ['1m pause-node NODE2', '61s', 'paused'],
    ['1m power-off NODE2', '61s', 'off'],
    ['1m hang NODE2', '61s', 'hung'],
    ['1m shut-down NODE2', '61s', 'shutting-down'],
    ['1m stop-cluster-service NODE2', '61s', 'stopped'],
  ])(
    'after the action `%s`, at time %s, the JSON output gives the node state as %s',
    (action, until, state) => {
      const { end } = runSimulateForJson(`scc-two-nodes --do "${action}" --until ${until}`);
      expect(end.nodes).toEqual({ NODE1: { state: 'active' }, NODE2: { state } });
    },
  );

  test('the JSON output reports a node that is waiting to join the cluster as joining', () => {
    const rejoinCommand = 'scc-two-nodes --do "1m power-off NODE2" --do "2m power-on NODE2"';
    const { occurrences } = runSimulateForJson(rejoinCommand);
    const startedAt = occurrences.find(({ kind }) => kind === 'cluster-service-started')?.at ?? 0;
    const { end } = runSimulateForJson(`${rejoinCommand} --until ${startedAt + 1}ms`);
    expect(end.nodes['NODE2']).toEqual({ state: 'joining' });
  });

  test('the JSON output reports a group with one offline resource as partially online', () => {
    const { end } = runSimulateForJson('scc-two-nodes --do "1m take-offline mailbox-database"');
    expect(end.groups['EXMBX']?.state).toBe('partially-online');
  });

  test('the JSON output lists rejected actions with the reason', () => {
    const { refusals } = runSimulateForJson('scc-two-nodes --do "1m power-on NODE1"');
    expect(refusals).toEqual([
      { at: 60_000, action: 'power-on NODE1', reason: 'NODE1 is already on.' },
    ]);
  });
});

describe('simulate text output', () => {
  test('the text output shows each event with its time and reason, and whether each expectation was met', () => {
    const { code, output, errorOutput } = runSimulate('scc-two-nodes');
    expect([code, errorOutput]).toEqual([0, '']);
    expect(output).toMatch(/^scc-two-nodes@2: Two-node cluster with shared storage\n/);
    expect(output).toMatch(/^\+0:00\.000 {3}\S.*NODE1.* {2,}\S/m);
    expect(output).toMatch(/^Outage +4\d s in total, from \+0:00\.000 to \+0:4/m);
    expect(output).toMatch(/^Groups .*EXMBX is online on NODE2/m);
    expect(output).toMatch(
      /^ {2}PASS {2}expected the owner to be NODE2 \(5m after the first action\)$/m,
    );
    expect(output.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  test('the text output lists the parameters that differ from their defaults', () => {
    const { output } = runSimulate('scc-two-nodes --set mailboxes=12');
    expect(output).toContain('windows-server-2003, seed 1, mailboxes 12\n');
  });

  test('the text output compares parameters with the defaults of the selected Windows version profile', () => {
    const { output } = runSimulate(
      'scc-two-nodes --profile windows-server-2008 --set mailboxes=12',
    );
    expect(output).toContain('windows-server-2008, seed 1, mailboxes 12\n');
  });

  test('the text output includes the numeric cluster state codes (Microsoft KB 286052)', () => {
    const { output } = runSimulate('scc-two-nodes');
    const unwrapped = output.replaceAll(/\n +/g, ' ');
    expect(unwrapped).toContain(
      'Groups: ClusterGroup=0, EXMBX=0. Nodes: NODE1=1, NODE2=0. Networks: private=3, public=3. For the meaning of each code, see KB 286052',
    );
    expect(runSimulate('one-server').output).not.toContain('KB 286052');
  });

  test('the text output includes configuration warnings with their source (Microsoft KB 258750)', () => {
    const unwrapped = runSimulate('scc-split').output.replaceAll(/\n +/g, ' ');
    expect(unwrapped).toMatch(
      /Configuration warnings .*two independent networks between its nodes \(KB 258750\)/,
    );
    expect(runSimulate('one-server').output).not.toContain('Configuration warnings');
  });

  test('the text output reports no events if the scenario has no scripted run', () => {
    expect(runSimulate('scc-base').output).toContain('No events occurred.');
  });

  test('--list shows the scripted runs of a scenario', () => {
    const { code, output } = runSimulate('--list');
    expect(code).toBe(0);
    for (const { id, label } of loadScenario('scc-storage').tries) {
      expect(output).toMatch(new RegExp(`^  ${id} +${label}$`, 'm'));
    }
  });

  test('--help describes the options', () => {
    const { code, output } = runSimulate('--help');
    expect(code).toBe(0);
    for (const option of ['do', 'try', 'until', 'seed', 'profile', 'set', 'json', 'list']) {
      expect(output).toContain(`--${option}`);
    }
  });
});

test('the summary reports the commits that a forced failover loses', () => {
  const { output } = runSimulate(
    'ag-two-replicas --do "1m shut-down SQL2" --do "3m power-off SQL1" --do "4m power-on SQL2" --do "15m force-quorum SQL2" --do "16m force-failover SQL2.sql"',
  );
  expect(output).toMatch(/Data lost +[\d,]+ commits/);
  expect(output).not.toContain('0 lost');
});

test('long totals are in minutes and seconds, like the events', () => {
  const { output } = runSimulate('one-server --do "1m power-off SERVER1" --until +3241.5s');
  expect(output).toMatch(/^Outage +54 min 2 s /m);
  expect(runSimulate('scc-two-nodes').output).toMatch(/^Phases .*\d s,/m);
});
