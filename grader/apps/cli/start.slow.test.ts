import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Returns `entry` and all files and packages that it imports statically, directly or not. */
function staticImportsOf(entry: string): readonly string[] {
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

// A single indirect import can slow down startup, and no other test would notice.
test.each([
  ['cli.ts', [...slowPackages, 'yargs', 'grader/protocols/index.ts']],
  ['actions/grade-tasks.ts', [...slowPackages, 'yargs']],
  ['command-line.ts', slowPackages],
])('%s does not statically import slow modules', (file, slow) => {
  const loaded = staticImportsOf(`grader/apps/cli/${file}`);
  expect(loaded).toContain('grader/learning/progress/progress.ts');
  expect(loaded.filter((path) => slow.includes(path))).toEqual([]);
});
