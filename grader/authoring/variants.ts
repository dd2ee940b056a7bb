import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { pathIn } from '../support/path-in.ts';
import { mutantName } from './mutant.ts';
import type { MutantFile } from './mutant-files.ts';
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
  /** Marks a mutant that is graded only up to its first failing test, and not diagnosed. */
  readonly isKillOnly?: true;
  /** See `Mutant.firstSuite`. */
  readonly firstSuite?: string | undefined;
  /** The task, with the variant as its submission. */
  readonly task: Task;
}

export interface Variants {
  readonly variants: readonly Variant[];
  /** Messages about variants that could not be built. */
  readonly problems: readonly string[];
}

/**
 * Builds a task's starter, design and mutant variants, writing generated files into `folder`. With `mistake`, builds
 * only the reference and that mistake's mutants. Drops `own`, the learner's solutions to earlier tasks, so that the
 * reference solutions are used instead.
 */
export async function buildVariants(
  root: string,
  { own: _own, ...task }: Task,
  files: readonly MutantFile[],
  folder: string,
  mistake?: string,
): Promise<Variants> {
  const designs = designsIn(root, task.id);
  if (designs === null) {
    return {
      variants: [],
      problems: [`${solutionFolder(task.id)} needs exactly one TypeScript file besides mutants.ts: the reference.`],
    };
  }
  const mutants = await buildMutantVariants(root, task, designs, files, folder, mistake);
  const correct = [...designs].map(([design, submission]): Variant => {
    return { kind: design === REFERENCE ? 'reference' : 'accepted', design, task: { ...task, submission } };
  });
  const others =
    mistake === undefined
      ? [await buildStarterVariant(root, task, folder), ...correct]
      : correct.filter(({ kind }) => kind === 'reference');
  return { variants: [...others, ...mutants.variants], problems: mutants.problems };
}

async function buildStarterVariant(root: string, task: Task, folder: string): Promise<Variant> {
  const submission = join(folder, `${task.id}-starter.ts`);
  await writeFile(submission, (await loadStarter(root, task)) ?? '');
  return { kind: 'starter', design: 'starter', task: { ...task, submission } };
}

async function buildMutantVariants(
  root: string,
  task: Task,
  designs: ReadonlyMap<string, string>,
  files: readonly MutantFile[],
  folder: string,
  mistake: string | undefined,
): Promise<Variants> {
  if (files.length === 0)
    return {
      variants: [],
      problems: [`${solutionFolder(task.id)}/mutants.ts is missing. Create it, with mutants for each common mistake.`],
    };
  const selected = files
    .flatMap(({ file, mutants }) => mutants.map((mutant) => ({ file, mutant })))
    .filter(({ mutant }) => mistake === undefined || ('mistake' in mutant && mutant.mistake === mistake));
  const built = await Promise.all(
    selected.map(async ({ file, mutant }, i): Promise<Variant | string> => {
      const { design = REFERENCE, firstSuite } = mutant;
      const source = designs.get(design);
      if (source === undefined) return `${file}: ${mutantName(mutant)}: there is no design ${design}.`;
      const mutated = await mutateDesign(root, source, mutant);
      if ('problem' in mutated) return `${file}, in its edit of ${pathIn(root, source)}: ${mutated.problem}.`;
      const submission = join(folder, `${task.id}-mutant-${i + 1}.ts`);
      await writeFile(submission, mutated.code);
      const variant = { design, firstSuite, task: { ...task, submission } };
      if ('about' in mutant) return { ...variant, kind: 'slip', about: mutant.about };
      return { ...variant, kind: 'mutant', planted: { mistake: mutant.mistake, second: mutant.second ?? false } };
    }),
  );
  return {
    variants: built.filter((one) => typeof one !== 'string'),
    problems: [...files.flatMap(({ problem }) => problem ?? []), ...built.filter((one) => typeof one === 'string')],
  };
}
