import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { filesLike } from '../workbook/sealed-files.ts';
import { nameOf, plant, type Mutant, type Slip } from './mutant.ts';
import { starterOf } from './starter-of.ts';

/** Code that stands in for the learner's, with what is to be expected of it. */
export interface Variant {
  readonly kind: 'starter' | 'reference' | 'accepted' | 'mutant' | 'slip' | 'mix';
  /** The design's name: `reference`, or a file in `accepted/` without its ending. Of a mix, those of the earlier tasks. */
  readonly design: string;
  /** Of a mutant: the mistake that is planted in the design, and whether it is the second kind of plant. */
  readonly planted?: { readonly mistake: string; readonly second: boolean };
  /** Of a slip: what is wrong. */
  readonly about?: string;
  /** The task, with the variant as its submission. */
  readonly task: Task;
}

export interface Variants {
  readonly variants: readonly Variant[];
  /** Sentences about what could not be made. */
  readonly problems: readonly string[];
}

/**
 * Everything that proves the suites of a task. What has to be made for it is written into the folder.
 * Here a capstone stands on references, whatever the learner's own parts are.
 */
export async function variantsOf(root: string, { own: _own, ...task }: Task, folder: string): Promise<Variants> {
  const designs = designsIn(root, task.id);
  if (designs === null) {
    return {
      variants: [],
      problems: [`solutions/${task.id} needs exactly one TypeScript file besides mutants.ts: the reference.`],
    };
  }
  const starter = join(folder, `${task.id}-starter.ts`);
  await writeFile(starter, (await starterOf(root, task)) ?? '');
  const mutants = await mutantsOf(root, task, designs, folder);
  const variants: Variant[] = [
    { kind: 'starter', design: 'starter', task: { ...task, submission: starter } },
    ...[...designs].map(([design, submission]): Variant => {
      return { kind: design === REFERENCE ? 'reference' : 'accepted', design, task: { ...task, submission } };
    }),
    ...mutants.variants,
  ];
  return { variants, problems: mutants.problems };
}

async function mutantsOf(
  root: string,
  task: Task,
  designs: ReadonlyMap<string, string>,
  folder: string,
): Promise<Variants> {
  const plants = await readPlants(root, task.id);
  if (plants === null)
    return {
      variants: [],
      problems: [`solutions/${task.id}/mutants.ts is missing. Create it, with mutants for each common mistake.`],
    };
  const problems: string[] = [];
  const made = await Promise.all(
    plants.map(async (one, i): Promise<Variant[]> => {
      const { design = 'reference' } = one;
      const file = designs.get(design);
      const planted =
        file === undefined
          ? { problem: `${nameOf(one)}: there is no design ${design}` }
          : await plant(await readFile(file, 'utf8'), one);
      if ('problem' in planted) {
        problems.push(`solutions/${task.id}/mutants.ts: ${planted.problem}.`);
        return [];
      }
      const submission = join(folder, `${task.id}-mutant-${i + 1}.ts`);
      await writeFile(submission, planted.code);
      const variant = { design, task: { ...task, submission } };
      if ('about' in one) return [{ ...variant, kind: 'slip', about: one.about }];
      return [{ ...variant, kind: 'mutant', planted: { mistake: one.mistake, second: one.second ?? false } }];
    }),
  );
  return { variants: made.flat(), problems };
}

/** The planted mistakes that have a name. */
export async function readMutants(root: string, task: string): Promise<readonly Mutant[] | null> {
  const plants = await readPlants(root, task);
  return plants?.filter((one) => 'mistake' in one) ?? null;
}

/** Those of `mutants.ts` and of `<name>.mutants.ts` beside it. Null where there is none of these files. */
async function readPlants(root: string, task: string): Promise<readonly (Mutant | Slip)[] | null> {
  const files = filesLike(root, `solutions/${task}/*mutants.ts`);
  const lists = await Promise.all(files.map((file) => readList(join(root, file))));
  return files.length === 0 ? null : lists.flat();
}

/** The file is TypeScript without imports at run time, so compiling it alone is enough. */
async function readList(file: string): Promise<readonly (Mutant | Slip)[]> {
  const { transform } = await import('esbuild');
  const { code } = await transform(await readFile(file, 'utf8'), { loader: 'ts' });
  const module = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as {
    mutants?: readonly (Mutant | Slip)[];
  };
  return module.mutants ?? [];
}
