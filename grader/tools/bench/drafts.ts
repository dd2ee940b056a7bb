// Generates learners' files from a seed.
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transform } from 'esbuild';
import type { Task } from '../../grading/results/model.ts';
import { randomFor, type Random } from '../../harness/kernel/random.ts';
import { loadCheckpoints } from '../../teaching/authoring/checkpoints/load-checkpoints.ts';
import { readMutantFiles } from '../../teaching/authoring/mutant-files.ts';
import { buildVariants } from '../../teaching/authoring/variants.ts';
import { correctDesigns } from '../measurements/designs.ts';
import { strykerMutations } from '../measurements/mutations.ts';

/** Where the drafts come from. */
export interface DraftSource {
  readonly repository: string;
  readonly seed: number;
}

export function correctDraft({ repository, seed }: DraftSource, task: Task): string {
  return randomFor(seed, `design of ${task.id}`).pick(correctDesigns(repository, task.id)).code;
}

/** Returns a design with one catalogued mistake. */
export async function mistakenDraft({ repository, seed }: DraftSource, task: Task): Promise<string> {
  return randomFor(seed, `mistake in ${task.id}`).pick(await mutantsOf(repository, task));
}

/** Returns a file that lacks the last step, and has three bugs in the others. */
export async function unfinishedDraft({ repository, seed }: DraftSource, task: Task): Promise<string> {
  const checkpoints = await checkpointsOf(repository, task);
  return withBugs(checkpoints.at(-1) ?? '', 3, task, randomFor(seed, `bugs in ${task.id}`));
}

/**
 * Returns files that differ even without their comments, types, layout and local names. Of every ten, two are correct,
 * three are unfinished, three have a catalogued mistake, and two have only random bugs.
 */
export async function classDrafts(
  { repository, seed }: DraftSource,
  task: Task,
  size: number,
): Promise<readonly string[]> {
  const random = randomFor(seed, `class of ${task.id}`);
  const designs = correctDesigns(repository, task.id).map(({ code }) => code);
  const [checkpoints, mutants] = await Promise.all([checkpointsOf(repository, task), mutantsOf(repository, task)]);
  const correct = (): Promise<string> => Promise.resolve(withHarmlessCheck(random.pick(designs), random));
  const unfinished = (): Promise<string> => withBugs(random.pick(checkpoints), random.between(0, 3), task, random);
  const mistaken = (): Promise<string> => withBugs(random.pick(mutants), random.between(0, 1), task, random);
  const buggy = (): Promise<string> => withBugs(random.pick(designs), random.between(1, 2), task, random);
  const kinds = [correct, unfinished, mistaken, buggy, unfinished, mistaken, correct, unfinished, mistaken, buggy];

  const byShape = new Map<string, string>();
  while (byShape.size < size) {
    const draft = await (kinds[byShape.size % kinds.length] ?? correct)();
    byShape.getOrInsert((await transform(draft, { loader: 'ts', format: 'esm', minify: true })).code, draft);
  }
  return [...byShape.values()];
}

/** Returns the file after each step but the last. */
async function checkpointsOf(repository: string, task: Task): Promise<readonly string[]> {
  const checkpoints = await loadCheckpoints(repository, task);
  if (!checkpoints) throw new Error(`${task.id} has no checkpoints.`);
  return checkpoints.sources.slice(1, -1);
}

async function mutantsOf(repository: string, task: Task): Promise<readonly string[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'mutants-'));
  const files = await readMutantFiles(repository, task.id);
  const { variants } = await buildVariants(repository, task, files, folder.path, { mistakes: [] });
  const mutants = variants.filter(({ kind }) => kind === 'mutant');
  return await Promise.all(mutants.map((mutant) => readFile(mutant.task.submission, 'utf8')));
}

/** Mutates only the task's functions, so that the file still loads, and leaves the stubs alone. */
async function withBugs(code: string, count: number, task: Task, random: Random): Promise<string> {
  if (count === 0) return code;
  const mutations = (await strykerMutations(code)).filter(
    ({ in: name, at, change }) => task.manifest.exports.includes(name) && !(at + change).includes('notWritten'),
  );
  return mutations.length === 0 ? code : withBugs(random.pick(mutations).code, count - 1, task, random);
}

/** Makes a design's code unique without changing what it does. */
function withHarmlessCheck(code: string, random: Random): string {
  const check = `if (arguments.length > ${random.between(10, 100_000)}) throw new Error('Too many arguments.');`;
  return code.replace(/^export function .*\{$/m, `$&\n  ${check}`);
}
