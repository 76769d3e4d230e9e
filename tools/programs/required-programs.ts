import { join } from 'node:path';
import { chromium } from '@playwright/test';

export interface ExternalProgram {
  /** Command names, in order of preference. */
  readonly commands: readonly string[];
  /** Full paths, for any operating system, to try if no command is found on the PATH. */
  readonly fallbackPaths?: readonly string[];
  /** Arguments, such as `--version`, that verify the program works by exiting with code 0. */
  readonly verifyArguments: readonly string[] | undefined;
  /** The Debian package that contains it. */
  readonly package: string;
  /** The environment variable that overrides the program's path. */
  readonly pathVariable?: string;
  /** Alternative installation advice, shown if the program is missing. */
  readonly alternativeAdvice?: string;
}

const isWindows = process.platform === 'win32';
const inProgramFiles = (...path: readonly string[]): readonly string[] =>
  ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA']
    .flatMap((variable) => process.env[variable] ?? [])
    .map((folder) => join(folder, ...path));

/** The arguments that verify a browser. None on Windows, where --version opens a window. */
const browserCheckArgs = isWindows ? undefined : ['--version'];

export const PROGRAMS = {
  chromium: {
    // The headless shell needs half as much CPU time as the full browser.
    commands: [
      'chromium-headless-shell',
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
      'chrome',
      'microsoft-edge',
      'microsoft-edge-stable',
    ],
    fallbackPaths: [
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      ...inProgramFiles('Google', 'Chrome', 'Application', 'chrome.exe'),
      ...inProgramFiles('Chromium', 'Application', 'chrome.exe'),
      '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
      ...inProgramFiles('Microsoft', 'Edge', 'Application', 'msedge.exe'),
      chromium.executablePath(),
    ],
    verifyArguments: browserCheckArgs,
    package: 'chromium-headless-shell',
    pathVariable: 'CHROMIUM_PATH',
    alternativeAdvice:
      'install Chrome or Edge, run npx playwright install --with-deps chromium, or set CHROMIUM_PATH to the path of the browser',
  },
  firefox: {
    commands: ['firefox-esr', 'firefox'],
    fallbackPaths: [
      '/Applications/Firefox.app/Contents/MacOS/firefox',
      ...inProgramFiles('Mozilla Firefox', 'firefox.exe'),
    ],
    verifyArguments: browserCheckArgs,
    package: 'firefox-esr',
  },
  apache: {
    commands: ['apache2', 'httpd'],
    verifyArguments: ['-v'],
    // Unlike the apache2 package, this one does not add a service that listens on port 80.
    package: 'apache2-bin media-types',
  },
  nginx: { commands: ['nginx'], verifyArguments: ['-v'], package: 'nginx-light' },
  python: {
    commands: isWindows ? ['python', 'python3'] : ['python3', 'python'],
    verifyArguments: ['-m', 'http.server', '--help'],
    package: 'python3',
  },
} satisfies Record<string, ExternalProgram>;
