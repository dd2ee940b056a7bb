import { basename } from 'node:path';
import { build } from 'esbuild';
import { BROWSER_TARGET } from '../../../base/browser-build-options.ts';
import type { Task } from '../../../grading/results/model.ts';
import { archiveKey } from '../../../grading/workbook/archive.ts';
import { inspectSource } from '../../../grading/workbook/inspect-source.ts';
import { designText, REFERENCE, solutionFilesIn } from '../../../grading/workbook/solutions.ts';
import { solutionFolder, taskIdOf } from '../../../grading/workbook/task-folders.ts';
import { checkpointSources } from '../../authoring/checkpoints/checkpoint-sources.ts';
import { inspectCode } from './inspect-code.ts';
import { readReleasedSolutions } from './released-solutions.ts';

/** A solution of this workbook or of any release, or one of this workbook's checkpoints. */
export interface KnownSolution {
  readonly name: string;
  /** Relative to the workbook. */
  readonly path: string;
  /** Absent for a released solution, of which only the hash is kept. */
  readonly source?: string;
  readonly codeHash: string;
}

export async function loadKnownSolutions(root: string, task: Task): Promise<readonly KnownSolution[]> {
  const { id, manifest } = task;
  const nameOf = (path: string): string =>
    path === `${solutionFolder(id)}/${manifest.file}` ? REFERENCE : basename(path, '.ts');
  const withSource = (name: string, path: string, source: string): KnownSolution => {
    return { name, path, source, codeHash: inspectSource(source).codeHash };
  };
  const current = solutionFilesIn(root, id).map((file) => {
    const path = archiveKey(root, file);
    return withSource(nameOf(path), path, designText(root, file) ?? '');
  });
  const released = Object.entries(readReleasedSolutions(root))
    .filter(([path]) => taskIdOf(path) === id)
    .flatMap(([path, hashes]) => hashes.map((codeHash) => ({ name: nameOf(path), path, codeHash })));
  const checkpoints = (await checkpointSources(root, task))
    .map((source, step) => withSource(`${REFERENCE}, up to step ${step}`, `${solutionFolder(id)}/steps`, source))
    .slice(1, -1);
  return [...current, ...released, ...checkpoints];
}

/**
 * Maps hashes to solution names: each solution's `codeHash`, which ignores comments and layout, and the minified
 * reference's `shapeHash`, which also ignores names.
 */
export async function solutionNamesByHash(solutions: readonly KnownSolution[]): Promise<ReadonlyMap<string, string>> {
  const names = new Map(solutions.toReversed().map(({ codeHash, name }) => [codeHash, name]));
  const once = await minifyModule(solutions.find(({ name }) => name === REFERENCE)?.source ?? '');
  // A site that is built from a hand-out minifies it again.
  for (const minified of once === '' ? [] : [once, await minifyModule(once)])
    names.set(inspectCode(minified)?.shapeHash ?? '', `${REFERENCE}, minified`);
  return names;
}

/** Minifies a self-contained module, as the hand-out and the site do with the references. Empty if it is invalid. */
async function minifyModule(source: string): Promise<string> {
  const built = await build({
    stdin: { contents: source, loader: 'ts' },
    write: false,
    bundle: true,
    minify: true,
    charset: 'utf8',
    format: 'esm',
    target: BROWSER_TARGET,
    logLevel: 'silent',
    external: ['#harness'],
  }).catch(() => null);
  return built?.outputFiles[0]?.text ?? '';
}
