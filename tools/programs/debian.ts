// Packages are installed automatically only when running as root on Debian, as in a CI container.
import { existsSync, readFileSync } from 'node:fs';
import { runProgram } from '../../src/cli/tools/run-tool.ts';

export function isRootUserOnDebian(): boolean {
  const release = '/etc/os-release';
  return (
    process.getuid?.() === 0 &&
    existsSync(release) &&
    /^ID=debian$/m.test(readFileSync(release, 'utf8'))
  );
}

/** Installs Debian packages. Returns an error message, or undefined on success. */
export async function installDebianPackages(
  packages: readonly string[],
): Promise<string | undefined> {
  console.log(`Installing ${packages.join(', ')} (apt-get install) …`);
  // RUNLEVEL=1 stops packages such as nginx from starting their service.
  const environment = { DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  const install = ['install', '-y', '--no-install-recommends', ...packages];
  for (const args of [['update'], install]) {
    const { code, output } = await runProgram('apt-get', args, { environment });
    if (code !== 0) return `${output}\napt-get failed; see its output above.`;
  }
  return undefined;
}
