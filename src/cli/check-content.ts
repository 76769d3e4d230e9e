// Entry point of npm run check:content, which reports the same content problems as the build.
import './setup/require-node.mjs';
import type { AstroUserConfig } from 'astro';
import { describeCount } from '#helpers';
import {
  adoptMarkdownSyntax,
  checkContent,
  formatProblem,
  groupByMissingPage,
  withoutWarnings,
} from '#authoring';

const configUrl = new URL('../../astro.config.mjs', import.meta.url);
const { default: config } = (await import(configUrl.href)) as { default: AstroUserConfig };
adoptMarkdownSyntax(config.markdown?.processor);

const problems = groupByMissingPage(checkContent());
const errorCount = withoutWarnings(problems).length;
const warningCount = problems.length - errorCount;
if (problems.length > 0) console.error(`${problems.map(formatProblem).join('\n')}\n`);
if (errorCount > 0) console.error(describeCount(errorCount, 'error'));
if (warningCount > 0)
  console.error(`${describeCount(warningCount, 'warning')} (warnings do not stop the build)`);
if (problems.length === 0) console.log('No problems found in the content.');
process.exitCode = errorCount > 0 ? 1 : 0;
