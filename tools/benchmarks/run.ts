// Runs the benchmarks. They report results and do not enforce any limits.
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { rolldown } from 'rolldown';

/** The benchmarks that compare this checkout with another build. */
const COMPARISONS = ['page-load', 'scrolling', 'embed'];
const BENCHMARKS = ['model', 'endings', 'playground', 'log-analyzer', ...COMPARISONS, 'drag'];
/** The release that the comparisons use by default. */
const DEFAULT_BASELINE = 'a34206dd6';
const DEFAULT_ARTICLES = ['single-copy-clusters', 'local-continuous-replication'];
const USAGE = `Usage: npm run bench -- [NAME]… [--against COMMIT|FOLDER] [--article SLUG]… [--rounds N] [--no-build]
Names: ${BENCHMARKS.join(', ')}`;

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

function runScript(...args: readonly string[]): void {
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
  if (status !== 0) process.exitCode = status ?? 1;
}

/** Runs a benchmark from a single bundle, which is how the site ships the code. */
async function runBundled(name: string): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'bench-'));
  const file = join(folder.path, `${name}.mjs`);
  const bundle = await rolldown({
    input: pathOf(`${name}.ts`),
    platform: 'node',
    // A dependency of the content loader has a directive that makes no difference here.
    onLog: (level, log, print) => {
      if (log.code !== 'MODULE_LEVEL_DIRECTIVE') print(level, log);
    },
  });
  await bundle.write({ file, format: 'esm' });
  await bundle.close();
  runScript(file);
}

function reportUsageError(reason: string): void {
  console.error(`bench: ${reason}.\n${USAGE}`);
  process.exitCode = 2;
}

async function run(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    allowNegative: true,
    options: {
      against: { type: 'string', default: DEFAULT_BASELINE },
      article: { type: 'string', multiple: true, default: DEFAULT_ARTICLES },
      rounds: { type: 'string', default: '5' },
      build: { type: 'boolean', default: true },
      help: { type: 'boolean', default: false },
    },
  });
  const { against, article, rounds, build, help } = values;
  if (help) return console.log(USAGE);
  const unknown = positionals.find((name) => !BENCHMARKS.includes(name));
  if (unknown !== undefined) return reportUsageError(`there is no benchmark "${unknown}"`);
  for (const name of positionals.length > 0 ? positionals : BENCHMARKS) {
    if (COMPARISONS.includes(name))
      runScript(pathOf('page-load/main.ts'), name, against, rounds, String(build), ...article);
    else if (name === 'drag') runScript(pathOf('drag.ts'), String(build));
    else await runBundled(name);
  }
}

try {
  await run();
} catch (error) {
  const isArgumentError = error instanceof TypeError && 'code' in error;
  if (!isArgumentError) throw error;
  reportUsageError(error.message.split('. ')[0] ?? '');
}
