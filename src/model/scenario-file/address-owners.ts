// Works out which nodes can host each address of a network name that spans subnets.
import { definedItemsWithIndex, type PartialScenarioFile } from './types.ts';

type Group = NonNullable<NonNullable<PartialScenarioFile['groups']>[number]>;
type Resource = NonNullable<NonNullable<Group['resources']>[number]>;
type Node = NonNullable<NonNullable<PartialScenarioFile['nodes']>[number]>;

const itemsOf = <Item>(list: readonly (Item | undefined)[] | undefined): Item[] =>
  definedItemsWithIndex(list).map(([, item]) => item);

const wordsOf = (text: string): string =>
  ` ${text.toLowerCase().replaceAll(/[^\p{L}\d]+/gu, ' ')} `;

const subnetCountOf = (nodes: readonly Node[]): number =>
  new Set(nodes.map(({ subnet }) => subnet)).size;

/** True if an address is named after a node's subnet or site, or lies in a subnet such as `10.1.0.0`. */
function belongsTo(file: PartialScenarioFile, address: Resource, { id, subnet }: Node): boolean {
  const prefix = /^(\d+\.\d+\.\d+\.)0$/.exec(subnet ?? '')?.[1];
  if (prefix && address.address?.startsWith(prefix)) return true;
  const site = itemsOf(file.sites).find(({ parts }) => id !== undefined && parts?.includes(id));
  return itemsOf([subnet, site?.id, site?.name]).some((place) =>
    itemsOf([address.id, address.name]).some((name) => wordsOf(name).includes(wordsOf(place))),
  );
}

/** Returns the nodes of each address, or null unless every address has nodes of its own. */
function nodesOfAddresses(file: PartialScenarioFile, addresses: Resource[]): Node[][] | null {
  const nodes = itemsOf(file.nodes);
  const named = addresses.map((address) =>
    nodes.filter(
      (node) => address['possible-owners']?.includes(node.id) ?? belongsTo(file, address, node),
    ),
  );
  // One address can be left over for the last subnet.
  const rest = nodes.filter((node) => !named.flat().includes(node));
  const isLastSubnet = subnetCountOf(nodes) > 1 && subnetCountOf(rest) === 1;
  const lists = named.map((list) => (list.length === 0 && isLastSubnet ? rest : list));
  const isClear =
    lists.every((list) => list.length > 0) && new Set(lists.flat()).size === lists.flat().length;
  return isClear ? lists : null;
}

/**
 * Returns the possible owners of the addresses in a `depends-on-any` that list none, by resource ID.
 * The value is null if the address must belong to one subnet, but the file does not say which.
 */
export function impliedAddressOwners(
  file: PartialScenarioFile,
  group: Group,
): ReadonlyMap<string | undefined, readonly string[] | null> {
  const resources = itemsOf(group.resources);
  const owners = new Map<string | undefined, readonly string[] | null>();
  for (const { 'depends-on-any': providers } of resources) {
    const addresses = resources.filter(
      ({ id, type }) => type === 'ip-address' && providers?.includes(id),
    );
    if (addresses.length < 2) continue;
    const lists = nodesOfAddresses(file, addresses);
    // Every node has an adapter on each network, so it can host one address on each.
    const sharesNetwork = new Set(addresses.map(({ network }) => network)).size < addresses.length;
    if (!lists && !(sharesNetwork && subnetCountOf(itemsOf(file.nodes)) > 1)) continue;
    for (const [index, address] of addresses.entries())
      if (!('possible-owners' in address))
        owners.set(address.id, lists && itemsOf(lists[index]?.map(({ id }) => id)));
  }
  return owners;
}
