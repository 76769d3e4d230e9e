import { describe, expect, test } from 'vitest';
import { checkScenario } from '#model/schema';
import { problemsAfter, problemsWith, validFile } from './support.ts';

test('a valid file converts to a plain JSON scenario with resolved parameters and defaults', () => {
  const { scenario, problems } = checkScenario('two', validFile());
  expect(problems).toEqual([]);
  expect(JSON.parse(JSON.stringify(scenario))).toEqual(scenario);
  expect(scenario).toMatchObject({
    id: 'two',
    start: 60_000,
    parameters: { regroupDuration: 3_000 },
    quorum: 'disk',
    witness: null,
    nodes: [
      { id: 'NODE1', name: 'NODE1', feeds: [], paths: 1, subnet: '1', bootDelay: 0 },
      { id: 'NODE2', name: 'The other' },
    ],
    arrays: [{ id: 'array', name: 'array', feeds: [], controllers: [] }],
    tries: [{ id: 'plug', expect: [{ at: 300_000, service: 'online', owner: 'NODE2' }] }],
  });
});

describe('restart actions', () => {
  /** Returns the restart action of each resource after changing the file. */
  function restartActions(change: (file: ReturnType<typeof validFile>) => unknown) {
    const file = validFile();
    change(file);
    const { scenario } = checkScenario('two', file);
    const resources = scenario?.groups.flatMap((group) => group.resources) ?? [];
    return Object.fromEntries(resources.map(({ id, restartAction }) => [id, restartAction]));
  }
  const resource = (file: ReturnType<typeof validFile>, index: number): object =>
    file.groups[1]?.resources[index] ?? {};

  test('by default, a failed Windows resource can fail over its group, but a failed Exchange resource cannot', () => {
    const found = restartActions((file) =>
      Object.assign(resource(file, 0), { 'affects-group': false }),
    );
    expect(found).toEqual({
      'disk-Q': 'fail-over',
      'disk-E': 'restart',
      address: 'fail-over',
      name: 'fail-over',
      store: 'restart',
      database: 'restart',
    });
  });

  test('parameters set the default restart action of Exchange resources, and a resource can override it', () => {
    const found = restartActions((file) => {
      file.parameters = { exchangeServicesAffectGroup: 'on', databaseAffectsGroup: 'on' };
      Object.assign(resource(file, 4), { 'affects-group': false });
    });
    expect(found).toMatchObject({ store: 'fail-over', database: 'restart' });
  });

  test('"restart: false" leaves the resource failed (RestartAction 0)', () => {
    const found = restartActions((file) => Object.assign(resource(file, 1), { restart: false }));
    expect(found).toMatchObject({ address: 'leave', name: 'fail-over' });
  });
});

test('parameters are parsed in their registered units', () => {
  const file = validFile();
  file.parameters = {
    regroupDuration: '4.5s',
    mailboxes: 12,
    lostQuorumReservationStopsService: 'off',
  };
  expect(checkScenario('two', file).scenario?.parameters).toMatchObject({
    regroupDuration: 4_500,
    mailboxes: 12,
    lostQuorumReservationStopsService: 0,
    heartbeatPeriod: 1_200,
  });
});

describe('validation of keys and values', () => {
  test.each([
    ['titel', 'x', 'titel: unknown key "titel" in a scenario; did you mean "title"?'],
    [
      'nodes.0.nmae',
      'x',
      'nodes.0.nmae: unknown key "nmae" in a node; did you mean "name"? (valid keys: id, name, feeds, paths, subnet, boot-delay, weight)',
    ],
    [
      'title',
      undefined,
      ': a scenario is missing the required key "title"; add the key and set it to a short description of the scenario',
    ],
    [
      'groups.1.owner',
      undefined,
      'groups.1: a group is missing the required key "owner"; add the key and set it to the node that owns the group when the scenario starts',
    ],
    ['title', 2003, 'title: expected text but found 2003; put the value in quotes'],
    ['title', ' ', 'title: the text is empty; enter a value between the quotes'],
    ['version', 1.5, 'version: expected a whole number from 1 to 1000000 but found 1.5'],
    [
      'seed',
      '3',
      'seed: expected a whole number from 0 to 4294967295 but found the text "3"; remove the quotes',
    ],
    [
      'networks.1.teamed',
      'true',
      'networks.1.teamed: expected true or false but found the text "true"; remove the quotes',
    ],
    ['seed', -1, 'seed: expected a whole number from 0 to 4294967295 but found -1'],
    [
      'nodes',
      'NODE1',
      'nodes: expected a list of nodes but found "NODE1"; each item can have these keys: id, name, feeds, paths, subnet, boot-delay, weight',
    ],
    [
      'nodes.0',
      'NODE1',
      'nodes.0: a node must be a mapping of keys to values, not "NODE1" (valid keys: id, name, feeds, paths, subnet, boot-delay, weight)',
    ],
    [
      'start',
      60,
      'start: "60" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d (did you mean "60s"?)',
    ],
    [
      'start',
      '1.2345s',
      'start: "1.2345s" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d',
    ],
    [
      'start',
      null,
      'start: expected a duration such as 500ms, 1.2s or 5m but found an empty value',
    ],
    [
      'networks.1.role',
      'clent',
      'networks.1.role: "clent" is not a valid value; did you mean "client"? (valid values: none, internal, client, mixed)',
    ],
    [
      'groups.0.resources.0.type',
      'fysical-disk',
      'groups.0.resources.0.type: "fysical-disk" is not a valid value; did you mean "physical-disk"? (valid values: physical-disk, ip-address, network-name, system-attendant, information-store, mailbox-database, availability-group, generic)',
    ],
    [
      'storage.disks.0.letter',
      'Q',
      'storage.disks.0.letter: "Q" is not a valid drive letter; use the form "Q:"',
    ],
    [
      'groups.1.resources.1.address',
      '10.0.0',
      'groups.1.resources.1.address: "10.0.0" is not a valid IPv4 address; use an address such as 10.0.0.50',
    ],
    [
      'groups.1.resources.0.affects-group',
      'yes',
      'groups.1.resources.0.affects-group: expected true or false but found "yes"',
    ],
    [
      'profile',
      'windows-server-2018',
      'profile: "windows-server-2018" is not a valid profile; did you mean "windows-server-2019"? (valid values: windows-server-2003, windows-server-2008, windows-server-2016, windows-server-2019)',
    ],
    [
      'profile',
      'windows-2003',
      'profile: "windows-2003" is not a valid profile; did you mean "windows-server-2003"? (valid values: windows-server-2003, windows-server-2008, windows-server-2016, windows-server-2019)',
    ],
    [
      'quorum',
      'majority',
      'quorum: "majority" is not a valid value; did you mean "node-majority"? (valid values: none, disk, node-majority, node-and-cloud-majority, node-and-disk-majority, node-and-file-share-majority)',
    ],
    ['nodes.0.paths', 3, 'nodes.0.paths: expected the number 1 or 2 but found 3'],
    ['nodes.0.subnet', 2, 'nodes.0.subnet: expected text but found 2; put the value in quotes'],
    ['networks.1.teamed', 'yes', 'networks.1.teamed: expected true or false but found "yes"'],
    [
      'networks.1.switches',
      'switch-1',
      'networks.1.switches: expected a list of switch IDs but found "switch-1"; put the items in square brackets and separate them with commas',
    ],
    [
      'storage.disks.1.letter',
      'R:/SG1',
      `storage.disks.1.letter: "R:/SG1" is not a valid mount point; use the form 'R:\\SG1'`,
    ],
    [
      'groups.1.failback',
      '22-24',
      'groups.1.failback: "22-24" is not a valid failback setting; use "prevent", "immediate" or a range of hours, such as "22-5" for 22:00 to 05:00 (the two hours must differ)',
    ],
    [
      'groups.1.failback',
      '5-5',
      'groups.1.failback: "5-5" is not a valid failback setting; use "prevent", "immediate" or a range of hours, such as "22-5" for 22:00 to 05:00 (the two hours must differ)',
    ],
    [
      'groups.1.failover-period',
      '30m',
      'groups.1.failover-period: FailoverPeriod cannot be 30m; use a whole number of hours, such as 1h',
    ],
    [
      'groups.1.failover-threshold',
      -1,
      'groups.1.failover-threshold: expected a whole number from 0 to 4294967295 but found -1',
    ],
    [
      'groups.1.resources.1.pending-timeout',
      '5ms',
      'groups.1.resources.1.pending-timeout: 5ms is out of range; use a value from 10ms to 4294967.295s',
    ],
    [
      'groups.1.resources.1.is-alive',
      60,
      'groups.1.resources.1.is-alive: "60" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d (did you mean "60s"?)',
    ],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(
      problemsWith(path, value).map((problem) => problem.replace(/\? \(valid keys: title.*/, '?')),
    ).toEqual([message]);
  });

  test('an ID that contains a space is rejected', () => {
    expect(problemsWith('nodes.1.id', 'NODE 2')[0]).toBe(
      'nodes.1.id: "NODE 2" is not a valid ID; use only letters, digits, dots and hyphens, and start with a letter or digit',
    );
  });
});

describe('parameter validation', () => {
  test.each([
    [
      'regroupDuraton',
      '3s',
      'there is no parameter "regroupDuraton"; did you mean "regroupDuration"?',
    ],
    [
      'regroupDuration',
      3,
      '"3" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d (did you mean "3s"?)',
    ],
    [
      'groupFailoverPeriod',
      '90m',
      'groupFailoverPeriod cannot be "90m"; use a whole number of hours, such as 2h',
    ],
    ['regroupDuration', '3d', 'regroupDuration cannot be "3d"; use a value from 100ms to 30s'],
    ['mailboxes', '3s', 'mailboxes must be a whole number, not "3s"'],
    ['mailboxes', 0, 'mailboxes cannot be 0; use a value from 1 to 100000'],
    [
      'publicNetworkLossFailsAddress',
      true,
      'publicNetworkLossFailsAddress must be "on" or "off", not true',
    ],
  ])('rejects %s set to %j', (name, value, message) => {
    expect(problemsWith(`parameters.${name}`, value)).toEqual([`parameters.${name}: ${message}`]);
  });
});

describe('versions', () => {
  test('a scenario version above 1 requires a description of what changed', () => {
    expect(problemsWith('version', 2)).toEqual([
      'version: version 2 has no change description; add "changes: { 2: … }"',
    ]);
    expect(
      problemsAfter((file) => Object.assign(file, { version: 2, changes: { 2: 'A new disk.' } })),
    ).toEqual([]);
  });

  test('a change description for a future version is rejected', () => {
    expect(problemsWith('changes', { 3: 'A new disk.' })).toEqual([
      'changes.3: "changes" has an entry for version 3, but the current version is 1; remove the entry or increase "version"',
    ]);
  });
});

test('errors of all kinds are reported together, without follow-on errors', () => {
  const problems = problemsAfter((file) => {
    Object.assign(file, { titel: 'x', sead: 2, start: 7 });
    Object.assign(file.nodes[0] ?? {}, { colour: 'red' });
    Object.assign(file.networks[1] ?? {}, { role: 'clent' });
    Object.assign(file.groups[1] ?? {}, { owner: 'NODE3' });
    Object.assign(file.parameters, { regroupDuration: 3 });
    Object.assign(file.try[0] ?? {}, { do: ['0s cut privat'] });
  });
  expect(problems.map((problem) => problem.replace(/: .*/, '')).sort()).toEqual([
    'groups.1.owner',
    'networks.1.role',
    'nodes.0.colour',
    'parameters.regroupDuration',
    'sead',
    'start',
    'titel',
    'try.0.do.0',
  ]);
});

test.each([[null], ['scenario'], [[]], [7], [{}], [{ nodes: [null, 7, []], groups: { a: 1 } }]])(
  'reports problems for %j without throwing',
  (data) => {
    expect(checkScenario('test', data).problems.length).toBeGreaterThan(0);
  },
);
