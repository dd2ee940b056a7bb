import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import glob from 'fast-glob';

const SNAPSHOT_MATCHER = /\.to(?:Match|ThrowErrorMatching)\w*Snapshot\(/;
const RELATIVE_IMPORT = /(?:from |import\()'(\.[^']*)'/g;

/** Returns the test files that call a snapshot matcher, or that import a helper which does, however indirectly. */
export function findSnapshotTests(root: string): readonly string[] {
  const holders = new Set<string>();
  const importers = new Map<string, readonly string[]>();
  for (const path of glob.sync('grader/**/*.{ts,tsx}', { cwd: root, ignore: ['**/node_modules'] })) {
    const text = readFileSync(join(root, path), 'utf8');
    if (SNAPSHOT_MATCHER.test(text)) holders.add(path);
    for (const [, specifier = ''] of text.matchAll(RELATIVE_IMPORT)) {
      const imported = posix.join(posix.dirname(path), specifier);
      importers.set(imported, [...(importers.get(imported) ?? []), path]);
    }
  }
  // The loop also visits the files that it adds.
  for (const path of holders) for (const importer of importers.get(path) ?? []) holders.add(importer);
  return [...holders].filter((path) => path.endsWith('.test.ts')).sort();
}
