import type { HostPage } from './host-page.ts';

const pages: HostPage[] = [];

/** Fails the build if a page has a button without a simulation. No tag can tell when its page is complete. */
export function checkAtExit(page: HostPage): void {
  if (pages.push(page) > 1) return;
  process.once('exit', (code) => {
    // A build that has stopped leaves its last page incomplete.
    if (code !== 0) return;
    for (const error of pages.flatMap((each) => each.findStrayTag() ?? [])) {
      process.stderr.write(`The build has failed. ${error.message}\n`);
      process.exitCode = 1;
    }
  });
}
