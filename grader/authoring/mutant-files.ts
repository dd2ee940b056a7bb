import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TransformFailure } from 'esbuild';
import { globWorkbook } from '../workbook/archive.ts';
import { solutionFolder } from '../workbook/task-folders.ts';
import type { Mutant, UnnamedMutant } from './mutant.ts';

/** A `mutants.ts` or `<name>.mutants.ts`. */
export interface MutantFile {
  /** Relative to the workbook. */
  readonly file: string;
  readonly mutants: readonly (Mutant | UnnamedMutant)[];
  /** Why the file can't be loaded. It then has no mutants. */
  readonly problem?: string;
}

export function readMutantFiles(root: string, task: string): Promise<readonly MutantFile[]> {
  return Promise.all(
    globWorkbook(root, `${solutionFolder(task)}/*mutants.ts`).map((file) =>
      importMutants(join(root, file)).then(
        (mutants) => ({ file, mutants }),
        (error: unknown) => ({ file, mutants: [], problem: describeLoadError(file, error) }),
      ),
    ),
  );
}

/** Reads the mutants of all a task's files. Throws if one can't be loaded. */
export async function readAllMutants(root: string, task: string): Promise<readonly (Mutant | UnnamedMutant)[]> {
  return (await readMutantFiles(root, task)).flatMap(({ mutants, problem }) => {
    if (problem !== undefined) throw new Error(problem);
    return mutants;
  });
}

/** Like `readAllMutants`, without the unnamed ones. */
export async function readMutants(root: string, task: string): Promise<readonly Mutant[]> {
  return (await readAllMutants(root, task)).filter((mutant) => 'mistake' in mutant);
}

/** A mutant file has no runtime imports, so it needs no bundling. */
async function importMutants(path: string): Promise<MutantFile['mutants']> {
  const { transform } = await import('esbuild');
  const { code } = await transform(await readFile(path, 'utf8'), { loader: 'ts' });
  const module = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as Partial<MutantFile>;
  return module.mutants ?? [];
}

function describeLoadError(file: string, error: unknown): string {
  const { errors: [first] = [], message } = error as Error & Partial<TransformFailure>;
  if (first?.location) return `${file}:${first.location.line} does not compile: ${first.text}.`;
  // Node.js quotes the whole module if an import fails.
  return `${file} can't be loaded: ${message.replace(/ from "data:.*/s, '')}. It may import only types.`;
}
