import { join, relative } from 'node:path';
import { build } from 'esbuild';
import type { Task } from '../results/model.ts';
import { designsIn, designText } from '../workbook/designs-in.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { filesLike, nameIn, type Seal } from '../workbook/sealed-files.ts';
import { puzzlesIn } from './puzzles.ts';
import { starterOf } from './starter-of.ts';

/** Seals what these tasks need and nobody is to read: references, the suites of their tests, mistakes, starters and puzzles. Designs are for whoever has solved a task. */
export async function makeSeal(root: string, tasks: readonly Task[], solutions: boolean): Promise<Omit<Seal, 'open'>> {
  const suites = tasks.flatMap(({ id, manifest }) =>
    manifest.tests.map(({ suite }) => `tasks/${id}/hidden/${suite}.test.ts`),
  );
  const mistakes = ['tasks/*/mistakes/*.ts', 'tasks/shared-mistakes/*.ts'].flatMap((pattern) =>
    filesLike(root, pattern),
  );
  const references = [...referencesIn(root).values()].map((file) => nameIn(root, file));
  const starters = tasks.map(
    async (task) => [nameIn(root, join(task.folder, task.manifest.file)), (await starterOf(root, task)) ?? ''] as const,
  );
  const designs = solutions ? tasks.flatMap(({ id }) => [...(designsIn(root, id)?.values() ?? [])]) : [];
  return {
    designs: Object.fromEntries(designs.map((file) => [nameIn(root, file), designText(root, file) ?? ''])),
    code: await minified(root, [...new Set([...references, ...suites, ...mistakes])]),
    starters: Object.fromEntries(await Promise.all(starters)),
    puzzles: await puzzlesIn(
      root,
      tasks.map(({ id }) => id),
    ),
  };
}

/** Each file as a module of its own, without comments and with other names for all that it doesn't export. */
async function minified(root: string, files: readonly string[]): Promise<Readonly<Record<string, string>>> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [...files],
    outbase: root,
    outdir: root,
    outExtension: { '.js': '.ts' },
    write: false,
    bundle: true,
    minify: true,
    legalComments: 'none',
    charset: 'utf8',
    format: 'esm',
    platform: 'node',
    target: 'node20',
    logLevel: 'silent',
    external: ['#harness', '#harness/suite'],
  });
  return Object.fromEntries(outputFiles.map(({ path, text }) => [relative(root, path).replaceAll('\\', '/'), text]));
}
