type Names = Readonly<Record<string, string>>;

/** What is read here of a package in npm's lock file. */
interface LockedPackage {
  readonly dependencies?: Names;
  readonly devDependencies?: Names;
  readonly optionalDependencies?: Names;
  readonly peerDependencies?: Names;
}

interface Lock {
  readonly packages: Readonly<Record<string, LockedPackage>>;
}

/** npm's lock file without the packages that nobody needs any more, now that `devDependencies` are fewer. */
export function lockWith(devDependencies: Names, text: string): string {
  const lock = JSON.parse(text) as Lock;
  const root = { ...lock.packages[''], devDependencies };
  const all: Lock['packages'] = { ...lock.packages, '': root };
  const needed = new Set(['']);
  for (const path of needed) {
    const { dependencies, devDependencies: dev, optionalDependencies, peerDependencies } = all[path] ?? {};
    // Only the root's own tools are installed.
    const names = Object.keys({
      ...dependencies,
      ...optionalDependencies,
      ...peerDependencies,
      ...(path === '' && dev),
    });
    for (const name of names) {
      const found = foldersAbove(path)
        .map((folder) => `${folder}node_modules/${name}`)
        .find((place) => place in all);
      if (found !== undefined) needed.add(found);
    }
  }
  const isOwn = (path: string): boolean => !path.includes('node_modules/') || 'link' in (all[path] ?? {});
  const packages = Object.fromEntries(Object.entries(all).filter(([path]) => needed.has(path) || isOwn(path)));
  return `${JSON.stringify({ ...lock, packages }, null, 2)}\n`;
}

/** Where Node.js looks for a package: from the folder itself up to the root. */
function foldersAbove(path: string): readonly string[] {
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
