interface LockEntry {
  /** True for a link to a local folder. `resolved` is then a path rather than a URL. */
  readonly link?: boolean;
  readonly resolved?: string;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/**
 * Checks a lockfile for missing platform packages and for registry URLs. If a registry lacks the
 * latest platform packages, npm silently omits them and `npm ci` then fails on other systems. A
 * registry URL would tie every contributor to that registry.
 * @param text the content of package-lock.json
 * @returns one line per problem
 */
export function findLockfileProblems(text: string): string[] {
  const { packages } = JSON.parse(text) as { packages: Readonly<Record<string, LockEntry>> };
  return Object.entries(packages).flatMap(([path, entry]) => [
    ...(entry.resolved === undefined || entry.link
      ? []
      : [
          `${path}: has a download URL; reinstall with the project's .npmrc, which omits these URLs`,
        ]),
    ...Object.keys(entry.optionalDependencies ?? {})
      .filter((name) => !isLocked(packages, path, name))
      .map(
        (name) =>
          `${path || 'package.json'}: ${name} is missing; use an older version of the package that needs it`,
      ),
  ]);
}

/** True if the lockfile has the dependency in the node_modules of `path` or of an ancestor. */
function isLocked(packages: object, path: string, name: string): boolean {
  if (`${path === '' ? '' : `${path}/`}node_modules/${name}` in packages) return true;
  if (path === '') return false;
  return isLocked(
    packages,
    path.slice(0, Math.max(0, path.lastIndexOf('node_modules/') - 1)),
    name,
  );
}
