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
