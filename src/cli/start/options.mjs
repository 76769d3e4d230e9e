// The options of npm start, checked before anything is installed.
import { parseArgs } from 'node:util';

export const usage = `npm start -- [--port N] [--host ADDRESS]

Installs any missing packages, builds the site if it has changed, and serves it.
  --port N         The port to listen on. If it is in use, the next free port is used.
                   Default: 4321.
  --host ADDRESS   The address to listen on. Use 0.0.0.0 to allow access from other
                   computers. Default: 127.0.0.1.
  --help           Show this help.`;

/**
 * @typedef {{ type: 'serve', port: number, host: string } | { type: 'help' } |
 *   { type: 'bad', reason: string }} StartOptions
 */

/**
 * @param {readonly string[]} args the arguments after the command name
 * @returns {StartOptions} the options, or a one-line reason why they are invalid
 */
export function parseStartOptions(args) {
  let values;
  try {
    ({ values } = parseArgs({
      args: [...args],
      options: {
        port: { type: 'string', default: '4321' },
        host: { type: 'string', default: '127.0.0.1' },
        help: { type: 'boolean', default: false },
      },
    }));
  } catch (error) {
    const firstSentence = String(error instanceof Error ? error.message : error).split(/\n|\. /)[0];
    const problem = firstSentence?.replace(
      /^Option '(\S+) <value>' argument missing/,
      'The $1 option requires a value',
    );
    return {
      type: 'bad',
      reason: `${problem}. Usage: npm start -- [--port N] [--host ADDRESS] [--help]`,
    };
  }
  if (values.help) return { type: 'help' };
  const port = Number(values.port);
  if (!/^\d+$/.test(values.port) || port < 1 || port > 65535) {
    return { type: 'bad', reason: `--port ${values.port}: expected a number from 1 to 65535.` };
  }
  if (values.host === '')
    return { type: 'bad', reason: '--host: expected an address, such as 127.0.0.1.' };
  return { type: 'serve', port, host: values.host };
}
