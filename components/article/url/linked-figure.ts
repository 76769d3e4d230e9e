import { cleanUrlFragment } from '#presentation';
import { urlFragment } from '../../browser/url-fragment.ts';

const fragment = (): string => cleanUrlFragment(urlFragment().slice(1));

/** Matches a URL fragment with the installation wizard's answers and an optional simulation run. */
const INSTALLATION_FRAGMENT = /^built=([^;]*)(?:;run=(.+))?$/;

/** Returns the installation answers in the URL fragment, or undefined if there are none. */
export function installationAnswersInUrl(): string | undefined {
  return INSTALLATION_FRAGMENT.exec(fragment())?.[1];
}

const isInstallationWidget = (id: string): boolean =>
  document.querySelector('[data-set-up]')?.id === id;

/**
 * Returns the encoded run in the URL fragment if it is for this simulation. `#<id>=…` selects a
 * simulation by ID. `#run=…` selects one by scenario, falling back to the first on the page.
 */
export function runFromUrlFragment(id: string): string | undefined {
  const currentFragment = fragment();
  const installationMatch = INSTALLATION_FRAGMENT.exec(currentFragment);
  if (installationMatch) return isInstallationWidget(id) ? installationMatch[2] : undefined;
  const [name, ...valueParts] = currentFragment.split('=');
  const [scenario = ''] = valueParts.join('=').split('@');
  const isDefaultTarget = (): boolean => {
    const playerOfScenario = document.querySelector(`[data-scenario="${CSS.escape(scenario)}"]`);
    const first = playerOfScenario ?? document.querySelector('[data-simulation]');
    return first?.getAttribute('data-simulation') === id;
  };
  return valueParts.length > 0 && (name === id || (name === 'run' && isDefaultTarget()))
    ? valueParts.join('=')
    : undefined;
}

/** True if the URL fragment targets this simulation. */
export function isSimulationTargetedByUrl(id: string): boolean {
  return (
    runFromUrlFragment(id) !== undefined ||
    (installationAnswersInUrl() !== undefined && isInstallationWidget(id))
  );
}
