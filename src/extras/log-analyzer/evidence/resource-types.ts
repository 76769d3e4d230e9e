import type { LogEvidenceKey } from '../evidence-keys.ts';

/**
 * Event 1069 has the English type name in every language. Default resource names and Failover
 * Cluster Manager use translations, here in German, French, Spanish and Japanese.
 */
const TYPE_NAMES: readonly (readonly [LogEvidenceKey, RegExp])[] = [
  ['network-name', /network name|netzwerkname|nom (?:du )?réseau|nombre de red|ネットワーク名/],
  ['ip-address', /ip address|ip-adresse|adresse ip|dirección ip|ip アドレス/],
  [
    'physical-disk',
    /physical disk|cluster disk|(?:physi(?:kali)?scher |cluster)datenträger|disque (?:physique|du cluster)|disco (?:físico|de clúster)|(?:物理|クラスター )ディスク/,
  ],
  ['availability-group', /sql server availability group/],
  [
    'file-share-witness',
    /file share witness|dateifreigabe-?n?zeuge|témoin de partage de fichiers|testigo del? recurso compartido|ファイル共有監視/,
  ],
];
const STATED_TYPE =
  /(?:\bof type|\bdes typs|\bvom typ|\bde type|\bde tipo|種類) ?['‘"„«] ?([^'’"“”»]{1,60}?) ?['’"“”»]/i;

/** Returns the type of the resource that a message names. A stated type wins over its name. */
export function extractResourceTypes(text: string): LogEvidenceKey[] {
  const flat = text.replaceAll(/\s+/g, ' ');
  const statedType = STATED_TYPE.exec(flat)?.[1];
  const searched = (statedType ?? flat).toLowerCase();
  const knownTypes = TYPE_NAMES.filter(([, names]) => names.test(searched)).map(([type]) => type);
  return knownTypes.length > 0 || statedType === undefined ? knownTypes : [`type ${statedType}`];
}

/** Returns the resource type that a line of cluster.log reports an error for. */
export function extractFailedResourceType(text: string): LogEvidenceKey | undefined {
  const resource = /^[^[]{0,60}\bERR +\[RES\] ([^<:]{1,60})/.exec(text)?.[1];
  return resource === undefined ? undefined : extractResourceTypes(resource)[0];
}
