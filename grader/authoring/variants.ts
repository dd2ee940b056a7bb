import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { globWorkbook } from '../workbook/archive.ts';
import { mutantName, type Mutant, type UnnamedMutant } from './mutant.ts';
import { mutateDesign } from './mutate-design.ts';
import { loadStarter } from './starter-of.ts';
import { solutionFolder } from '../workbook/task-folders.ts';

/**
 * Code graded in place of a learner's submission in order to test the suites. Its kind determines the expected result:
 * - `starter`: the stub that learners get; must fail as not written.
 * - `reference`, `accepted`: the official solution or an alternative, together called designs; must pass.
 * - `mutant`: a design with a catalogued mistake injected; must fail with that diagnosis.
 * - `slip`: an unnamed mutant, whose bug is not catalogued; must fail.
 * - `mix`: the reference combined with designs of the earlier tasks that it builds on; must pass.
 */
export interface Variant {
  readonly kind: 'starter' | 'reference' | 'accepted' | 'mutant' | 'slip' | 'mix';
  /**
   * `reference`, or a file name in `accepted/` without its extension. For a mix, a list of the earlier tasks' designs.
   */
  readonly design: string;
  /** For a mutant: the injected mistake's id, and whether it is a second mutant (see `Mutant.second`). */
  readonly planted?: { readonly mistake: string; readonly second: boolean };
  /** For an unnamed mutant: a description of the bug. */
  readonly about?: string;
  /** The task, with the variant as its submission. */
  readonly task: Task;
}

export interface Variants {
  readonly variants: readonly Variant[];
  /** Messages about variants that could not be built. */
  readonly problems: readonly string[];
}

/**
 * Builds a task's starter, design and mutant variants, writing generated files into `folder`. Drops `own`, the
 * learner's solutions to earlier tasks, so that the reference solutions are used instead.
 */
export async function buildVariants(root: string, { own: _own, ...task }: Task, folder: string): Promise<Variants> {
  const designs = designsIn(root, task.id);
  if (designs === null) {
    return {
      variants: [],
      problems: [`${solutionFolder(task.id)} needs exactly one TypeScript file besides mutants.ts: the reference.`],
    };
  }
  const starter = join(folder, `${task.id}-starter.ts`);
  await writeFile(starter, (await loadStarter(root, task)) ?? '');
  const mutants = await buildMutantVariants(root, task, designs, folder);
  const variants: Variant[] = [
    { kind: 'starter', design: 'starter', task: { ...task, submission: starter } },
    ...[...designs].map(([design, submission]): Variant => {
      return { kind: design === REFERENCE ? 'reference' : 'accepted', design, task: { ...task, submission } };
    }),
    ...mutants.variants,
  ];
  return { variants, problems: mutants.problems };
}

async function buildMutantVariants(
  root: string,
  task: Task,
  designs: ReadonlyMap<string, string>,
  folder: string,
): Promise<Variants> {
  const definitions = await readAllMutants(root, task.id);
  if (definitions === null)
    return {
      variants: [],
      problems: [`${solutionFolder(task.id)}/mutants.ts is missing. Create it, with mutants for each common mistake.`],
    };
  const problems: string[] = [];
  const built = await Promise.all(
    definitions.map(async (mutant, i): Promise<Variant[]> => {
      const { design = 'reference' } = mutant;
      const file = designs.get(design);
      const mutated =
        file === undefined
          ? { problem: `${mutantName(mutant)}: there is no design ${design}` }
          : await mutateDesign(root, file, mutant);
      if ('problem' in mutated) {
        problems.push(`${solutionFolder(task.id)}/mutants.ts: ${mutated.problem}.`);
        return [];
      }
      const submission = join(folder, `${task.id}-mutant-${i + 1}.ts`);
      await writeFile(submission, mutated.code);
      const variant = { design, task: { ...task, submission } };
      if ('about' in mutant) return [{ ...variant, kind: 'slip', about: mutant.about }];
      return [{ ...variant, kind: 'mutant', planted: { mistake: mutant.mistake, second: mutant.second ?? false } }];
    }),
  );
  return { variants: built.flat(), problems };
}

/** Reads a task's mutants, omitting unnamed ones. Returns null if it has no mutant file. */
export async function readMutants(root: string, task: string): Promise<readonly Mutant[] | null> {
  const definitions = await readAllMutants(root, task);
  return definitions?.filter((mutant) => 'mistake' in mutant) ?? null;
}

/** Reads `mutants.ts` and every `<name>.mutants.ts` of a task. Returns null if none exists. */
export async function readAllMutants(root: string, task: string): Promise<readonly (Mutant | UnnamedMutant)[] | null> {
  const files = globWorkbook(root, `${solutionFolder(task)}/*mutants.ts`);
  const lists = await Promise.all(files.map((file) => importMutantFile(join(root, file))));
  return files.length === 0 ? null : lists.flat();
}

/** A mutant file has no runtime imports, so it needs no bundling. */
async function importMutantFile(file: string): Promise<readonly (Mutant | UnnamedMutant)[]> {
  const { transform } = await import('esbuild');
  const { code } = await transform(await readFile(file, 'utf8'), { loader: 'ts' });
  const module = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as {
    mutants?: readonly (Mutant | UnnamedMutant)[];
  };
  return module.mutants ?? [];
}
