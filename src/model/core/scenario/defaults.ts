import type { NamedItem, Scenario } from './types.ts';

/** The keys that have no entry in the default tables. */
type KeyWithoutDefault =
  | keyof NamedItem
  | ('title' | 'version' | 'profile' | 'seed' | 'start' | 'subject' | 'parameters')
  | ('nodes' | 'networks' | 'groups' | 'resources' | 'role' | 'owner' | 'type' | 'label' | 'do');

type Lists = 'nodes' | 'networks' | 'switches' | 'arrays' | 'groups' | 'tries';

/**
 * The defaults for keys that are omitted from a scenario file, a packed scenario or a scenario
 * saved by an earlier release. The compiler requires a default for every new key.
 */
const DEFAULTS = {
  scenario: {
    changes: {},
    quorum: 'disk',
    feeds: [],
    switches: [],
    arrays: [],
    disks: [],
    witness: null,
    sites: [],
    copies: [],
    replicas: [],
    databases: [],
    tries: [],
  },
  nodes: { feeds: [], paths: 1, subnet: '1', bootDelay: 0 },
  networks: { switches: [], teamed: false },
  switches: { feeds: [] },
  arrays: { feeds: [], controllers: [] },
  groups: { preferredOwners: [], failback: 'prevent', antiAffinity: null, properties: {} },
  tries: { expect: [] },
} as const satisfies { readonly scenario: Omit<Scenario, KeyWithoutDefault> } & {
  readonly [List in Lists]: Omit<Scenario[List][number], KeyWithoutDefault>;
};

/** The defaults for a resource. Its possible owners default to all nodes. */
const RESOURCE_DEFAULTS = {
  dependsOn: [],
  dependsOnAny: false,
  restartAction: 'fail-over',
  properties: {},
} as const satisfies Omit<
  Scenario['groups'][number]['resources'][number],
  KeyWithoutDefault | 'possibleOwners'
>;

export type DeepPartial<Value> = Value extends readonly (infer Item)[]
  ? readonly DeepPartial<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]?: DeepPartial<Value[Key]> }
    : Value;

/** Calls `transform` on a scenario and on each of its components, passing in their defaults. */
export function mapComponentsWithDefaults(
  scenario: DeepPartial<Scenario>,
  transform: (part: object, defaults: object) => object,
): Scenario {
  const { nodes, networks, feeds, switches, arrays, sites, groups, copies, tries } = scenario;
  const transformAll = (
    parts: readonly DeepPartial<NamedItem>[] = [],
    defaults: object = {},
  ): object[] => parts.map((part) => transform(part, { name: part.id, ...defaults }));
  const resourceDefaults = { ...RESOURCE_DEFAULTS, possibleOwners: nodes?.map(({ id }) => id) };
  const transformed = {
    ...scenario,
    nodes: transformAll(nodes, DEFAULTS.nodes),
    networks: transformAll(networks, DEFAULTS.networks),
    feeds: transformAll(feeds),
    switches: transformAll(switches, DEFAULTS.switches),
    arrays: transformAll(arrays, DEFAULTS.arrays),
    sites: transformAll(sites),
    groups: transformAll(
      groups?.map((group) => ({
        ...group,
        resources: transformAll(group.resources, resourceDefaults),
      })),
      DEFAULTS.groups,
    ),
    copies: transformAll(copies),
    tries: (tries ?? []).map((scriptedRun) => transform(scriptedRun, DEFAULTS.tries)),
  };
  return transform(transformed, DEFAULTS.scenario) as Scenario;
}

/** Fills in the default for every key that a scenario omits. */
export function withDefaults(scenario: DeepPartial<Scenario>): Scenario {
  // The first release supported only one array.
  const { array, ...rest } = scenario as DeepPartial<Scenario> & {
    array?: Scenario['arrays'][number];
  };
  const migrated = array ? { arrays: [array], ...rest } : rest;
  return mapComponentsWithDefaults(migrated, (part, defaults) => ({ ...defaults, ...part }));
}
