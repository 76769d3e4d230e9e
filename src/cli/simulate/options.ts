import { LIMITS, type Instant, type Parameters, type Profile } from '#model';
import { isWindowsVersionProfile, parseParameter, invalidProfileMessage } from '#model/schema';
import {
  assertNoOptionTakenByNpm,
  readArguments,
  readDurationOption,
  readOption,
  readSeed,
  UsageError,
} from './arguments.ts';

/** A time given with --at or --until, measured from the start of the scenario or from the first action. */
export interface TimeOption {
  readonly at: Instant;
  readonly isRelativeToFirstAction: boolean;
}

/** The command-line options, before they are checked against the scenario. */
export interface SimulateOptions {
  /** A scenario ID or a file path. */
  readonly scenario: string;
  /** The unparsed --do arguments, with times measured from the start of the scenario. */
  readonly actions: readonly string[];
  readonly scriptedRun: string | undefined;
  readonly until: TimeOption | undefined;
  /** The times at which to print the state. */
  readonly snapshotTimes: readonly TimeOption[];
  readonly seed: number | undefined;
  readonly profile: Profile | undefined;
  readonly parameters: Partial<Parameters>;
  readonly json: boolean;
  /** True to print only the key moments and the result. */
  readonly summary: boolean;
}

export type SimulateRequest =
  | { readonly type: 'run'; readonly options: SimulateOptions }
  | { readonly type: 'list' }
  | { readonly type: 'help' };

/** Returns the --help text. `command` is the command as the user typed it. */
export const simulateUsage = (command: string): string => `${command} SCENARIO|FILE [options]

Runs a scenario and prints each event with its cause. Without --try or --do, runs the
first "try" entry in the scenario.
  --do "TIME ACTION"   Perform an action, such as --do "60.2s power-off NODE1". TIME is
                       measured from the beginning of the scenario. Can be repeated.
  --try ID             Run the specified "try" entry at the scenario’s "start" time and check its
                       expected results. The check is skipped if you also use --do.
  --until TIME         Stop at this time, measured from the beginning of the scenario. To
                       measure from the first action, write +10s. Expected results are
                       still checked against the whole run. Default: 60 s after the
                       cluster is stable again.
  --at TIME            Print the cluster state at this time, measured from the beginning
                       of the scenario. To measure from the first action, write +10m.
                       Can be repeated.
  --seed N             Use a different random seed.
  --profile NAME       Use a different profile: windows-server-2003, windows-server-2008,
                       windows-server-2016 or windows-server-2019. Settings that the
                       scenario does not specify use the defaults of that profile.
  --set NAME=VALUE     Override a parameter, such as regroupDuration=5s. Can be repeated.
  --summary            Print only the key moments and the result, as the site’s player
                       shows them. Cannot be combined with --json or --at.
  --json               Print JSON instead of text.
  --list               List the scenarios and their "try" entries.
  --help               Show this help.
Exit codes: 0 for success, 1 if an expectation or invariant failed, 2 for invalid input.`;

const OPTIONS = {
  do: { type: 'string', multiple: true, default: [] as string[] },
  try: { type: 'string' },
  until: { type: 'string' },
  at: { type: 'string', multiple: true, default: [] as string[] },
  seed: { type: 'string' },
  profile: { type: 'string' },
  set: { type: 'string', multiple: true, default: [] as string[] },
  summary: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
  list: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

function readInstant(option: string, text: string): Instant {
  const instant = readDurationOption(option, text);
  if (instant <= LIMITS.longestRun) return instant;
  throw new UsageError(
    `${option} ${text}: a run can last at most 11 years; choose an earlier time`,
  );
}

function readTime(option: string, text: string): TimeOption {
  const isRelativeToFirstAction = text.startsWith('+');
  return {
    at: readInstant(option, isRelativeToFirstAction ? text.slice(1) : text),
    isRelativeToFirstAction,
  };
}

function readProfile(text: string | undefined): Profile | undefined {
  if (text === undefined || isWindowsVersionProfile(text)) return text;
  throw new UsageError(`--profile: ${invalidProfileMessage(text)}`);
}

function readParameters(settings: readonly string[]): Partial<Parameters> {
  return Object.fromEntries(
    settings.map((setting) => {
      const [, parameterName = setting, text] = /^([^=]*)=(.*)$/.exec(setting) ?? [];
      if (text === undefined) {
        throw new UsageError(`--set ${setting}: expected NAME=VALUE, such as regroupDuration=5s`);
      }
      const { name, value } = readOption('--set', () =>
        parseParameter(parameterName.trim(), text.trim()),
      );
      return [name, value];
    }),
  );
}

export function parseSimulateRequest(args: readonly string[]): SimulateRequest {
  assertNoOptionTakenByNpm('simulate', args, OPTIONS);
  const { values, positionals } = readArguments(args, OPTIONS);
  if (values.help) return { type: 'help' };
  if (values.list) return { type: 'list' };
  const [scenario, extra] = positionals;
  if (scenario === undefined) {
    throw new UsageError(
      'no scenario specified; enter a scenario name or file path (use --list to see the scenarios, or --help to see the options)',
    );
  }
  if (extra !== undefined) {
    throw new UsageError(
      `unexpected argument "${extra}"; put each action in quotes, such as --do "60.2s power-off NODE1"`,
    );
  }
  if (values.summary && (values.json || values.at.length > 0)) {
    throw new UsageError(
      `--summary cannot be combined with ${values.json ? '--json' : '--at'}; remove one of these options`,
    );
  }
  return {
    type: 'run',
    options: {
      scenario,
      actions: values.do,
      scriptedRun: values.try,
      until: values.until === undefined ? undefined : readTime('--until', values.until),
      snapshotTimes: values.at.map((text) => readTime('--at', text)),
      seed: values.seed === undefined ? undefined : readSeed(values.seed),
      profile: readProfile(values.profile),
      parameters: readParameters(values.set),
      json: values.json,
      summary: values.summary,
    },
  };
}
