import type { InstallConfiguration } from './configuration.ts';

/** Returns an error message if no network carries heartbeats, otherwise an empty string. */
export function heartbeatNetworkError({
  networks,
  public: publicRole,
}: Partial<InstallConfiguration>): string {
  return publicRole === 'client' && (networks === '1' || networks === 'unused')
    ? 'No network carries heartbeats. Allow heartbeats on at least one network. For a supported configuration, Microsoft requires two heartbeat networks (see Knowledge Base article 258750).'
    : '';
}

/** Returns an error if the database drive does not exist, otherwise an empty string. */
export function databaseDriveError({ quorum, path }: Partial<InstallConfiguration>): string {
  return quorum === 'shared' && path === 'Q'
    ? 'The databases are assigned to drive Q, which does not exist in this cluster.'
    : '';
}

/** The names and IP addresses that other machines already use. */
const TAKEN_NAMES = ['NODE1', 'NODE2', 'CLUSTER1', 'FILES1'];
export const TAKEN_IP_ADDRESSES = {
  NODE1: '10.0.0.11',
  NODE2: '10.0.0.12',
  CLUSTER1: '10.0.0.40',
} as const;

/** Returns an error if the network name is invalid or in use, otherwise an empty string. */
export function networkNameError(name: string): string {
  if (name === '') return 'Enter a network name, such as EXMBX.';
  if (!/^[A-Za-z0-9-]{1,15}$/.test(name))
    return `“${name}” is not a valid server name. Use up to 15 letters, digits and hyphens, such as EXMBX.`;
  if (/^-|-$/.test(name)) return 'The name cannot start or end with a hyphen.';
  return TAKEN_NAMES.includes(name.toUpperCase())
    ? `The name ${name} is already in use. Enter a unique name for the clustered mailbox server.`
    : '';
}

const isOctet = (text: string): boolean => /^(?:0|[1-9]\d*)$/.test(text) && Number(text) <= 255;

/** Returns an error if the IP address is invalid or in use, otherwise an empty string. */
export function ipAddressError(address: string): string {
  if (address === '') return 'Enter an IP address, such as 10.0.0.50.';
  const octets = address.split('.');
  if (octets.length !== 4 || !octets.every(isOctet))
    return `“${address}” is not a valid IP address. Use four numbers from 0 to 255 without leading zeros, such as 10.0.0.50.`;
  const advice = 'Enter an address from 10.0.0.1 to 10.0.0.254.';
  if (!address.startsWith('10.0.0.')) return `“${address}” is not on the public network. ${advice}`;
  if (/\.(?:0|255)$/.test(address)) return `${address} is a reserved address. ${advice}`;
  const owner = Object.entries(TAKEN_IP_ADDRESSES).find(([, taken]) => taken === address)?.[0];
  return owner === undefined
    ? ''
    : `${address} is already used by ${owner}. Enter an unused IP address.`;
}
