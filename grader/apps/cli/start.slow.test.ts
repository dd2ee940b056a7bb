import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { commandWords } from './command-table.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

const { metafile } = buildSync({
  absWorkingDir: root,
  entryPoints: ['grader/apps/cli/cli.ts'],
  bundle: true,
  platform: 'node',
  format: 'esm',
  packages: 'external',
  write: false,
  metafile: true,
});

/** Returns `entries` and all files and packages that they import statically, directly or not. */
function staticImportsOf(...entries: readonly string[]): readonly string[] {
  const loaded = new Set(entries);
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
])('%s does not statically import slow modules', (file, slow) => {
  const loaded = staticImportsOf(`grader/apps/cli/${file}`);
  expect(loaded).toContain('grader/learning/progress/progress.ts');
  expect(loaded.filter((path) => slow.includes(path))).toEqual([]);
});

test('neither the parser nor a command statically imports slow packages', () => {
  const commands = metafile.inputs['grader/apps/cli/command-table.ts']?.imports.map(({ path }) => path) ?? [];
  expect(commands).toHaveLength(commandWords.length);
  const loaded = staticImportsOf('grader/apps/cli/command-line.ts', 'grader/apps/cli/commands/grade.ts', ...commands);
  expect(loaded).toContain('grader/learning/progress/progress.ts');
  expect(loaded.filter((path) => slowPackages.includes(path))).toEqual([]);
});
