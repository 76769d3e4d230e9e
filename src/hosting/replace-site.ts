import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { join, sep } from 'node:path';

function move(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    // The folders are on different file systems.
    cpSync(from, to, { recursive: true });
    rmSync(from, { recursive: true });
  }
}

/**
 * Replaces the previous site with a completed build. Keeps `.git`, for authors who publish from it.
 * @throws before deleting anything, if the build is missing or one folder contains the other
 */
export function replaceSiteWithNewBuild(buildFolder: string, siteFolder: string): void {
  if (!existsSync(join(buildFolder, 'index.html'))) {
    throw new Error(`${buildFolder} has no index.html, so ${siteFolder} was not replaced.`);
  }
  mkdirSync(siteFolder, { recursive: true });
  const [realBuildPath, realSitePath] = [buildFolder, siteFolder].map((folder) =>
    join(realpathSync(folder), sep),
  ) as [string, string];
  if (realBuildPath.startsWith(realSitePath) || realSitePath.startsWith(realBuildPath)) {
    throw new Error(`Cannot replace ${siteFolder} with ${buildFolder}: one contains the other.`);
  }
  for (const name of readdirSync(siteFolder)) {
    if (name !== '.git') rmSync(join(siteFolder, name), { recursive: true, force: true });
  }
  for (const name of readdirSync(buildFolder)) {
    move(join(buildFolder, name), join(siteFolder, name));
  }
  rmSync(buildFolder, { recursive: true, force: true });
}
