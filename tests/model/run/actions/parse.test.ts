import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getOrThrow } from '#helpers';
import {
  ActionError,
  formatAction,
  parseAction,
  parseTimedAction,
  planOf,
  actionSyntaxOf,
  actionVerbs,
  type Action,
  type ClusterComponentKind,
} from '#model';
import {
  checkScenario,
  CLUSTER_PROPERTIES,
  parseActionWithHints,
  type PropertyName,
} from '#model/schema';
import type { PropertyRange } from '../../../../src/model/cluster/properties/definitions.ts';
import { largeFile } from '../../scenario-file/support.ts';
import { defaultActionOption } from '../../../../src/model/run/actions/action-registry.ts';
import { plainVerbs } from '../../support/action-verbs.ts';

const { scenario, problems } = checkScenario('large', largeFile());
if (!scenario) throw new Error(problems.map(({ message }) => message).join());
const plan = planOf(scenario);

const idsOf = (...kinds: readonly ClusterComponentKind[]): string[] =>
  Object.values(plan.parts)
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ id }) => id);

const nodeLists = fc.shuffledSubarray(idsOf('node'), { minLength: 1 });

const valueFor = (property: PropertyName): fc.Arbitrary<number | string> => {
  const { valueType, min, max, inHours }: PropertyRange = CLUSTER_PROPERTIES[property];
  if (valueType === 'failback') return fc.constantFrom('prevent', 'allow');
  if (valueType === 'restart') return fc.constantFrom('leave', 'restart', 'fail-over');
  if (inHours)
    return fc.integer({ min: min / 3_600_000, max: max / 3_600_000 }).map((h) => h * 3_600_000);
  if (valueType !== 'nodes') return fc.integer({ min, max });
  const lists = nodeLists.map((ids) => ids.join(','));
  return min === 0 ? fc.oneof(lists, fc.constant('none')) : lists;
};

const setActions = fc
  .constantFrom(...(Object.keys(CLUSTER_PROPERTIES) as PropertyName[]))
  .chain((property): fc.Arbitrary<Action> => {
    const { scope } = CLUSTER_PROPERTIES[property];
    const part = scope === 'cluster' ? fc.constant(null) : fc.constantFrom(...idsOf(scope));
    return fc.record({
      verb: fc.constant('set'),
      part,
      property: fc.constant(property),
      value: valueFor(property),
    });
  });

const moveActions = fc.record({
  verb: fc.constant('move' as const),
  part: fc.constantFrom(...idsOf('group')),
  to: fc.option(fc.constantFrom(...idsOf('node'))),
});

const plainActions = fc
  .constantFrom(
    ...Object.keys(plainVerbs()).filter((verb) => idsOf(...(plainVerbs()[verb] ?? [])).length > 0),
  )
  // The test cluster has no witness, so never pick the witness as the target of `fail` or `repair`.
  .chain((verb) =>
    fc.record({
      verb: fc.constant(verb),
      part: fc.constantFrom(...idsOf(...(plainVerbs()[verb] ?? []))),
    }),
  )
  .map((action): Action => {
    const option = defaultActionOption(action.verb, getOrThrow(plan.parts, action.part).kind);
    return option === undefined ? action : { ...action, option };
  });

const actions: fc.Arbitrary<Action> = fc.oneof(plainActions, moveActions, setActions);

describe('parsing actions', () => {
  test('a formatted action parses back to the same action', async () => {
    await fc.assert(
      fc.property(actions, (action) => {
        expect(parseAction(plan, formatAction(action))).toEqual(action);
      }),
    );
  });

  test('IDs and properties are case-insensitive, and extra spaces are ignored', async () => {
    await fc.assert(
      fc.property(actions, (action) => {
        const [verb = '', ...words] = formatAction(action).split(' ');
        const upperCased = words.map((word) => (/^\d/.test(word) ? word : word.toUpperCase()));
        expect(parseAction(plan, ` ${[verb, ...upperCased].join('   ')} `)).toEqual(action);
      }),
    );
  });

  test.each([
    ['cut NODE2.public-2', { verb: 'cut', part: 'NODE2.public-2' }],
    ['cut node1.PATH-2', { verb: 'cut', part: 'NODE1.path-2' }],
    ['cut switch-1', { verb: 'cut', part: 'switch-1' }],
    [
      'refuse store-1 hangs NODE2',
      { verb: 'refuse', part: 'store-1', option: 'hangs', on: 'NODE2' },
    ],
    [
      'refuse store-1 NODE2 hangs',
      { verb: 'refuse', part: 'store-1', option: 'hangs', on: 'NODE2' },
    ],
    ['fail feed-1', { verb: 'fail', part: 'feed-1' }],
    ['fail Controller-A', { verb: 'fail', part: 'controller-A' }],
    ['hang-service NODE1', { verb: 'hang-service', part: 'NODE1' }],
    ['hang-service store-1', { verb: 'hang-service', part: 'store-1' }],
    ['take-offline MAIL2', { verb: 'take-offline', part: 'MAIL2' }],
    ['bring-online database-1', { verb: 'bring-online', part: 'database-1' }],
    ['move MAIL1', { verb: 'move', part: 'MAIL1', to: null }],
    ['move MAIL1 node3', { verb: 'move', part: 'MAIL1', to: 'NODE3' }],
    ['force-quorum node1', { verb: 'force-quorum', part: 'NODE1' }],
    ['force-quorum NODE2 node3', { verb: 'force-quorum', part: 'NODE2', others: ['NODE3'] }],
  ])('%s', (text, action) => {
    expect(parseAction(plan, text)).toEqual(action);
  });

  test('every verb has a syntax description, which syntax errors include', () => {
    for (const verb of actionVerbs()) {
      expect(actionSyntaxOf(verb).startsWith(`${verb} `)).toBe(true);
      expect(() => parseAction(plan, verb)).toThrow(`\`${actionSyntaxOf(verb)}\``);
      if (verb === 'force-quorum') continue;
      expect(() => parseAction(plan, `${verb} a b c d`)).toThrow(`\`${actionSyntaxOf(verb)}\``);
    }
    expect(actionSyntaxOf('hang-service')).toBe('hang-service RESOURCE|NODE|SQL-SERVER');
  });
});

describe('setting a property', () => {
  test.each([
    ['set samesubnetdelay 2s', null, 'SameSubnetDelay', 2_000],
    ['set MAIL1.FailoverThreshold 4294967295', 'MAIL1', 'FailoverThreshold', 4_294_967_295],
    ['set MAIL1.FailoverPeriod 0s', 'MAIL1', 'FailoverPeriod', 0],
    ['set mail1.autofailbacktype ALLOW', 'MAIL1', 'AutoFailbackType', 'allow'],
    ['set MAIL1.FailbackWindowStart -1', 'MAIL1', 'FailbackWindowStart', -1],
    ['set MAIL1.FailbackWindowEnd 23', 'MAIL1', 'FailbackWindowEnd', 23],
    ['set MAIL1.PreferredOwners node3,NODE1', 'MAIL1', 'PreferredOwners', 'NODE3,NODE1'],
    ['set MAIL1.PreferredOwners NONE', 'MAIL1', 'PreferredOwners', 'none'],
    ['set store-1.PossibleOwners NODE2', 'store-1', 'PossibleOwners', 'NODE2'],
    ['set store-1.RestartAction fail-over', 'store-1', 'RestartAction', 'fail-over'],
    ['set store-1.IsAlivePollInterval 10ms', 'store-1', 'IsAlivePollInterval', 10],
  ])('%s', (text, part, property, value) => {
    expect(parseAction(plan, text)).toEqual({ verb: 'set', part, property, value });
  });

  test('a component ID can contain dots', () => {
    const planWithDottedId = planOf({
      ...scenario,
      groups: scenario.groups.map((group) =>
        group.id === 'MAIL2' ? { ...group, id: 'mail.two' } : group,
      ),
    });
    expect(parseAction(planWithDottedId, 'set mail.two.FailoverThreshold 1')).toMatchObject({
      part: 'mail.two',
    });
  });
});

/** Describes the result of parsing a text: refused, or parsed and correctly round-tripped. */
function parseOutcomeOf(text: string): string {
  try {
    const { action } = parseTimedAction(plan, `0s ${text}`);
    const reparsed = parseAction(plan, formatAction(action));
    return JSON.stringify(reparsed) === JSON.stringify(action) ? 'parsed' : 'did not round-trip';
  } catch (error) {
    return error instanceof ActionError ? 'refused' : String(error);
  }
}

describe('invalid actions', () => {
  const errorMessageFor = (text: string): string => {
    try {
      parseActionWithHints(plan, text);
    } catch (error) {
      if (error instanceof ActionError) return error.message;
      throw error;
    }
    return 'accepted';
  };

  test.each([
    ['hang-servise NODE1', 'unknown action "hang-servise"; did you mean "hang-service"?'],
    ['refuse store-1 hang NODE2', '"hang" is not a valid option or node; did you mean "hangs"?'],
    ['refuse store-1 hangs fails', '`refuse` accepts only one option'],
    ['Power-off NODE1', 'unknown action "Power-off"; did you mean "power-off"?'],
    [
      'shut-down MAIL1',
      '"MAIL1" is a group, but `shut-down` applies to a node; for MAIL1, use `take-offline` instead',
    ],
    [
      'crash array',
      '"array" is a disk array, but `crash` applies to a resource; for array, use `fail` instead',
    ],
    ['fail-over NODE1', '"NODE1" is a node, but `fail-over` applies to a SQL Server instance'],
    ['restart NODE1.path-1', '"NODE1.path-1" is a storage path, but'],
    ['fail MAIL1', 'applies to a disk array, a disk, a storage controller'],
    ['hang store-1', 'applies to a node; for store-1, use `hang-service`,'],
    ['stop-service NODE1', 'applies to a resource; for NODE1, use `stop-cluster-service`,'],
    ['fail NODE1', 'for NODE1, use `power-off`,'],
    ['fail public', 'for public, use `cut` instead'],
    ['cut E2', 'for E2, use `fail` instead'],
    [
      'set store-1.RestartAction 1',
      'this property takes a name instead of a number, so use "restart"',
    ],
    [
      'set MAIL1.AutoFailbackType 0',
      'this property takes a name instead of a number, so use "prevent"',
    ],
    [
      'set QuorumArbitrationTimeMax 20s',
      '`set` does not support the property "QuorumArbitrationTimeMax"; change the equivalent simulation parameter instead, with --set arbitrationTimeMax=VALUE',
    ],
    ['set store-1.deadlocktimeout 1m', '--set deadlockTimeout=VALUE'],
    [
      'set MAIL1.FailoverPeriod 30m',
      'FailoverPeriod cannot be 30m; use a whole number of hours, such as 1h',
    ],
    ['cut switch-3', '"switch-3" is not a valid target for `cut`; did you mean "switch-1"?'],
    [
      'cut NODE1.private-2',
      '"NODE1.private-2" is not a valid target for `cut`; did you mean "NODE1.private"?',
    ],
    ['move MAIL1 NOD2', '"NOD2" is not a valid target for `move`; did you mean "NODE2"?'],
    [
      'set MAIL1.FailoverTreshold 3',
      '`set` does not support the property "FailoverTreshold"; did you mean "FailoverThreshold"?',
    ],
    [
      'set FailoverThreshold 3',
      'FailoverThreshold is a group property; write it as GROUP.FailoverThreshold',
    ],
    [
      'set MAIL1.SameSubnetDelay 1s',
      'SameSubnetDelay is a cluster property; remove "MAIL1." before it',
    ],
    [
      'set store-1.FailoverThreshold 3',
      '"store-1" is a resource, but `set` applies to a group; use one of',
    ],
    [
      'set MAIL3.FailoverThreshold 3',
      '"MAIL3" is not a valid target for `set`; did you mean "MAIL1"?',
    ],
    ['set SameSubnetDelay 3', '"3" is not a valid duration'],
    ['set SameSubnetDelay 3s', 'SameSubnetDelay cannot be 3s; use a value from 250ms to 2s'],
    ['set SameSubnetThreshold 2', 'SameSubnetThreshold cannot be 2; use a value from 3 to 10'],
    ['set SameSubnetThreshold 5s', 'SameSubnetThreshold must be a whole number, not "5s"'],
    ['set SameSubnetThreshold 1e1', 'SameSubnetThreshold must be a whole number, not "1e1"'],
    ['set MAIL1.FailbackWindowStart 24', 'cannot be 24; use a value from -1 to 23'],
    [
      'set MAIL1.AutoFailbackType alow',
      'AutoFailbackType cannot be "alow"; did you mean "allow"? (valid values: prevent, allow)',
    ],
    ['set store-1.RestartAction 3', 'RestartAction cannot be "3"; use one of'],
    [
      'set MAIL1.PreferredOwners NODE1,NOD2',
      '"NOD2" is not a valid target for `set`; did you mean "NODE2"?',
    ],
    ['set MAIL1.PreferredOwners NODE1,node1', '"NODE1,node1" lists the same node twice'],
    ['set store-1.PossibleOwners none', '"none" is not a valid target for `set`; did you mean'],
    ['set MAIL1.PreferredOwners NODE1, NODE2', 'does not match the syntax `set PROPERTY VALUE`'],
  ])('%s', (text, message) => {
    expect(errorMessageFor(text)).toContain(message);
  });

  test('parseAction requires FailoverPeriod to be a whole number of hours (Failover Cluster API)', () => {
    expect(() => parseAction(plan, 'set MAIL1.FailoverPeriod 90m')).toThrow(
      'FailoverPeriod cannot be 90m; use a whole number of hours, such as 2h',
    );
  });

  test('errors list the valid names when no hint function is given', () => {
    expect(() => parseAction(plan, 'power-off NODE4')).toThrow(
      '"NODE4" is not a valid target for `power-off`; use one of: NODE1, NODE2, NODE3',
    );
    expect(() => parseAction(plan, 'kill NODE1')).toThrow(
      'unknown action "kill"; see the list at /authors/actions/',
    );
  });

  test('arbitrary text either parses to an action or throws ActionError', async () => {
    const words = fc.constantFrom(
      'set',
      'move',
      'cut',
      'MAIL1',
      'NODE1',
      'MAIL1.',
      '.',
      ',',
      'none',
      '__proto__',
      'toString',
      'MAIL1.PreferredOwners',
      'constructor.PreferredOwners',
      '1s',
      '-1',
      '',
    );
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.array(words).map((list) => list.join(' ')),
        ),
        (text) => {
          expect(parseOutcomeOf(text)).toMatch(/^(parsed|refused)$/);
        },
      ),
    );
  });

  test('parseTimedAction does not confuse the time of an action with a duration in its arguments', () => {
    expect(parseTimedAction(plan, '1.5s set MAIL1.FailoverPeriod 2h')).toEqual({
      after: 1_500,
      action: { verb: 'set', part: 'MAIL1', property: 'FailoverPeriod', value: 7_200_000 },
    });
  });
});
