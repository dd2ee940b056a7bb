import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { build, type BuildOptions } from 'esbuild';
import type { Task } from '../results/model.ts';
import { archivePlugin } from '../workbook/archive.ts';
import { sharedEntryPoints, taskEntryPoints, type InputScope } from './result-inputs.ts';

const HARNESS_MODULES = ['#harness', '#harness/suite'];
/** The compiler substitutes this name for globals that lead to the environment, or to other tasks in the process. */
const MARKER = '$usesEnvironment';
const MARKED_GLOBALS = Object.fromEntries(['process', 'global', 'globalThis', 'fetch'].map((name) => [name, MARKER]));

/** Whether the tasks' suites, mistakes and references use nothing but the harness and `knownFiles`. */
export function areTestsHermetic(
  root: string,
  tasks: readonly Task[],
  knownFiles: readonly string[],
  scope: InputScope,
): Promise<boolean> {
  const entryPoints = [
    ...sharedEntryPoints(root, scope),
    ...tasks.flatMap((task) => taskEntryPoints(root, task, scope)),
  ].map((path) => resolve(root, path));
  return isHermetic(root, knownFiles, { entryPoints, plugins: [archivePlugin(root)] });
}

/** Whether the learner's files use nothing but the harness. */
export function areSubmissionsHermetic(root: string, files: readonly string[]): Promise<boolean> {
  // As in grading, imports of types need no `type` keyword.
  return isHermetic(root, files, { entryPoints: [...new Set(files)], tsconfigRaw: {} });
}

async function isHermetic(root: string, knownFiles: readonly string[], options: BuildOptions): Promise<boolean> {
  // The compiler reports paths with their links resolved.
  const folder = realpathSync(root);
  const { metafile, outputFiles } = await build({
    ...options,
    absWorkingDir: folder,
    outdir: 'unused',
    entryNames: '[dir]/[name]-[hash]',
    bundle: true,
    format: 'esm',
    platform: 'node',
    external: HARNESS_MODULES,
    define: MARKED_GLOBALS,
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const known = new Set(knownFiles);
  const isKnown = (path: string): boolean =>
    path.startsWith('sealed:') ||
    known.has(resolve(root, path)) ||
    knownFiles.some((file) => realpathSync.native(file) === resolve(folder, path));
  return (
    Object.keys(metafile.inputs).every(isKnown) &&
    Object.values(metafile.outputs).every(({ imports }) =>
      imports.every(({ path }) => HARNESS_MODULES.includes(path)),
    ) &&
    outputFiles.every(({ text }) => !text.includes(MARKER) && !/\bimport\(/.test(text))
  );
}
