import { describeList } from '#helpers';
import {
  INSTALL_SETTING_VALUES,
  DOCUMENTED_CONFIGURATION,
  INSTALL_SETTINGS,
  type InstallConfiguration,
  type InstallSetting,
} from './configuration.ts';
import {
  ipAddressError,
  databaseDriveError,
  heartbeatNetworkError,
  networkNameError,
} from './validation.ts';

const MAX_CHARACTERS = 300;

/** The settings that are written to a share link even when they have their default values. */
const ALWAYS_ENCODED: readonly InstallSetting[] = ['networks', 'public', 'path', 'second', 'disks'];

/** Encodes a configuration for a URL: `networks:2,public:mixed,path:E,second:yes,disks:left`. */
export function encodeConfiguration(answers: InstallConfiguration): string {
  const { name, address } = answers;
  const pairs = INSTALL_SETTINGS.filter(
    (setting) =>
      ALWAYS_ENCODED.includes(setting) || answers[setting] !== DOCUMENTED_CONFIGURATION[setting],
  ).map((setting) => `${setting}:${answers[setting]}`);
  return [
    ...pairs,
    ...(name === DOCUMENTED_CONFIGURATION.name ? [] : [`name:${name}`]),
    ...(address === DOCUMENTED_CONFIGURATION.address ? [] : [`address:${address}`]),
  ].join(',');
}

/** The configuration in a URL, or the reason that it is invalid. */
export type ParsedConfiguration =
  | { readonly answers: InstallConfiguration }
  | { readonly answers: null; readonly error: string };

const parseFailure = (error: string): ParsedConfiguration => ({ answers: null, error });

const quoteAll = (names: readonly string[]): string =>
  describeList(names.map((name) => `“${name}”`));

function settingError(key: string, value: string): string {
  if (key === 'name') return networkNameError(value);
  if (key === 'address') return ipAddressError(value);
  if (!(INSTALL_SETTINGS as readonly string[]).includes(key))
    return `“${key}” is not an installation setting. The valid settings are ${quoteAll([...INSTALL_SETTINGS, 'name', 'address'])}.`;
  const validValues: readonly string[] = INSTALL_SETTING_VALUES[key as InstallSetting];
  return validValues.includes(value)
    ? ''
    : `“${value}” is not a valid value for the “${key}” setting. The valid values are ${quoteAll(validValues)}.`;
}

/** Parses and validates a configuration from an untrusted URL. */
export function parseConfiguration(text: string): ParsedConfiguration {
  if (text.length > MAX_CHARACTERS)
    return parseFailure(
      `The configuration is ${text.length} characters long, but the limit is ${MAX_CHARACTERS}.`,
    );
  const answers: Record<string, string> = { ...DOCUMENTED_CONFIGURATION };
  const seen = new Set<string>();
  for (const pair of text.split(',')) {
    const [, key = '', value = ''] = /^([^:]+):(.+)$/.exec(pair) ?? [];
    if (key === '') return parseFailure('The link is incomplete. Check that you copied all of it.');
    if (seen.has(key)) return parseFailure(`The setting “${key}” appears twice.`);
    const error = settingError(key, value);
    if (error) return parseFailure(error);
    seen.add(key);
    answers[key] = value;
  }
  const configuration = answers as unknown as InstallConfiguration;
  const combinationError =
    databaseDriveError(configuration) || heartbeatNetworkError(configuration);
  return combinationError ? parseFailure(combinationError) : { answers: configuration };
}
