/** The fields of package.json that a hand-out depends on or changes. */
interface Manifest {
  readonly workspaces: readonly string[];
  readonly bin: Readonly<Record<string, string>>;
  readonly files?: unknown;
  readonly scripts: Readonly<Record<'grade' | 'test' | 'types', string>>;
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

/** Captures the package in an import. `load` is the grader's name for a result of `createRequire`. */
const PACKAGE_IMPORT = /\b(?:from |import |import\(|load\()'((?:@[\w.-]+\/)?\w[\w.-]*)['/]/g;

/**
 * Keeps the packages that the hand-out's `sources` import. Keeps only the compiler and those packages' type definitions
 * as development tools, because the grader's own tests and lint rules are not handed out. Keeps `bin`: without it,
 * `npx grade` would download an unrelated package of that name until the dependencies are installed.
 */
export function manifestForLearners(text: string, sources: readonly string[]): Manifest {
  const { files: _files, ...manifest } = JSON.parse(text) as Manifest;
  const imported = new Set(
    sources.flatMap((source) => Array.from(source.matchAll(PACKAGE_IMPORT), ([, name]) => name)),
  );
  const packages = Object.entries(manifest.dependencies).filter(([name]) => imported.has(name));
  // Without a lock file, Bun links a workspace's command only if the project depends on that workspace.
  const tools = ['grader', 'typescript', '@types/node', ...packages.map(([name]) => `@types/${name}`)];
  return {
    ...manifest,
    // The workspace puts `grade` into node_modules/.bin. The repository has no workspace, because npm can't install
    // such a package globally from a git URL.
    workspaces: ['grader'],
    scripts: { grade: manifest.scripts.grade, test: 'tsc', types: 'tsc' },
    dependencies: Object.fromEntries(packages),
    devDependencies: Object.fromEntries(
      Object.entries(manifest.devDependencies).filter(([name]) => tools.includes(name)),
    ),
  };
}

type Dependencies = Readonly<Record<string, string>>;

/** The fields of a package-lock.json entry that `pruneLockFile` reads. */
interface LockedPackage {
  readonly [field: string]: unknown;
  readonly dependencies?: Dependencies;
  readonly devDependencies?: Dependencies;
  readonly optionalDependencies?: Dependencies;
  readonly peerDependencies?: Dependencies;
}

interface Lock {
  readonly packages: Readonly<Record<string, LockedPackage>>;
}

/** The fields of package.json that the lock file repeats. */
interface Requirements {
  readonly dependencies: Dependencies;
  readonly devDependencies: Dependencies;
  readonly workspaces?: readonly string[];
}

/** Replaces the root's requirements in an npm lock file, and removes unreachable packages. */
export function pruneLockFile({ dependencies, devDependencies, workspaces }: Requirements, text: string): string {
  const lock = JSON.parse(text) as Lock;
  const { name, version, license } = lock.packages[''] ?? {};
  // The keys are in npm's order, so that an install doesn't change the file.
  const root = { name, version, license, workspaces, ...lock.packages[''], dependencies, devDependencies };
  const all: Record<string, LockedPackage> = { ...lock.packages, '': root };
  for (const path of workspaces ?? []) all[path] = { ...all[path], dev: undefined };
  const needed = new Set(['']);
  for (const path of needed) {
    const { dependencies, devDependencies: dev, optionalDependencies, peerDependencies } = all[path] ?? {};
    // npm installs devDependencies only for the root package.
    const names = Object.keys({
      ...dependencies,
      ...optionalDependencies,
      ...peerDependencies,
      ...(path === '' && dev),
    });
    for (const name of names) {
      const found = lookupFolders(path)
        .map((folder) => `${folder}node_modules/${name}`)
        .find((candidate) => candidate in all);
      if (found !== undefined) needed.add(found);
    }
  }
  const isWorkspace = (path: string): boolean => !path.includes('node_modules/') || 'link' in (all[path] ?? {});
  const packages = Object.fromEntries(Object.entries(all).filter(([path]) => needed.has(path) || isWorkspace(path)));
  return `${JSON.stringify({ ...lock, packages }, null, 2)}\n`;
}

/** Returns the folders in which Node.js looks for `node_modules`, from `path` up to the root. */
function lookupFolders(path: string): readonly string[] {
  const parts = path === '' ? [] : path.split(/\/?node_modules\//).slice(1);
  return [
    ...parts.map(
      (_, i) =>
        `${parts
          .slice(0, parts.length - i)
          .map((name) => `node_modules/${name}`)
          .join('/')}/`,
    ),
    '',
  ];
}
