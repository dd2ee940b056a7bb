import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The files and packages that are loaded before the first line of a file runs. */
function loadedWith(entry: string): readonly string[] {
  const { metafile } = buildSync({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
  });
  const loaded = new Set([entry]);
  for (const file of loaded)
    for (const { kind, path } of metafile.inputs[file]?.imports ?? [])
      if (kind === 'import-statement') loaded.add(path);
  return [...loaded];
}

const slowPackages = ['esbuild', 'ts-morph', 'handlebars', 'markdown-it', 'yaml'];

// One import in a file far away is enough, and nothing else would tell of it.
test.each([
  ['cli.ts', [...slowPackages, 'yargs', 'grader/protocols/index.ts']],
  ['actions/grade-tasks.ts', [...slowPackages, 'yargs']],
  ['command-line.ts', slowPackages],
])('%s begins without what is slow to load and may not be needed', (file, slow) => {
  const loaded = loadedWith(`grader/cli/${file}`);
  expect(loaded).toContain('grader/progress/progress.ts');
  expect(loaded.filter((path) => slow.includes(path))).toEqual([]);
});
