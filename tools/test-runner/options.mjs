// The options of npm test, checked before anything is installed.
import { parseArgs } from 'node:util';

/** All stages, in the order in which they start and appear in the summary. */
export const stageNames = /** @type {const} */ ([
  'format',
  'dead-code',
  'lock',
  'types',
  'lint',
  'unit',
  'build',
  'budgets',
  'browser',
]);

/** The stages that test the built site, so selecting one also selects the build. */
const stagesNeedingBuild = ['budgets', 'browser'];

export const usage = `npm test -- [--only STAGE,STAGE…] [--deep]

Installs missing dependencies, then runs all checks and tests. When run as root on Debian, it
also installs the browsers and web servers that the tests need.
  --only   run only the listed stages: ${stageNames.join(' ')}
  --deep   also run the slow, exhaustive tests
  --help   show this help`;

/**
 * @typedef {(typeof stageNames)[number]} StageName
 * @typedef {{ type: 'run', stages: StageName[], deep: boolean } | { type: 'help' } |
 *   { type: 'bad', reason: string }} TestOptions
 */

/**
 * @param {readonly string[]} args the command-line arguments
 * @returns {TestOptions} the selected stages, a request for help or a one-line error
 */
export function parseTestOptions(args) {
  let values;
  try {
    ({ values } = parseArgs({
      args: [...args],
      options: {
        only: { type: 'string' },
        deep: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    }));
  } catch (error) {
    const firstSentence = String(error instanceof Error ? error.message : error).split(/\n|\. /)[0];
    const validOptions = '--only STAGE,STAGE…, --deep and --help';
    return { type: 'bad', reason: `${firstSentence}. Valid options: ${validOptions}.` };
  }
  if (values.help) return { type: 'help' };
  const { deep } = values;
  if (values.only === undefined) return { type: 'run', stages: [...stageNames], deep };

  const wanted = values.only.split(',').map((name) => name.trim());
  const unknown = wanted.find((name) => !stageNames.some((known) => known === name));
  if (unknown !== undefined) {
    return {
      type: 'bad',
      reason: `Unknown stage "${unknown}". Valid stages: ${stageNames.join(', ')}.`,
    };
  }
  if (wanted.some((name) => stagesNeedingBuild.includes(name))) wanted.push('build');
  // The linter reports the type errors in TypeScript files, because it already has their types.
  if (wanted.includes('types')) wanted.push('lint');
  return { type: 'run', stages: stageNames.filter((name) => wanted.includes(name)), deep };
}
