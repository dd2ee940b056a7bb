import { readFile } from 'node:fs/promises';
import { basename, dirname, relative } from 'node:path';
import { loadMistakes, type LoadedMistake } from '../diagnosis/load-mistakes.ts';
import type { Task } from '../results/model.ts';
import { globWorkbook } from '../workbook/archive.ts';
import {
  comparisonProblems,
  contentProblems,
  unknownMistakeProblems,
  missingMutantProblems,
  affectsProblems,
  type MutantLabel,
} from './contents.ts';
import { loadStarter } from './starter-of.ts';
import { buildMixes } from './mixes.ts';
import { readMutants, buildVariants, type Variant } from './variants.ts';
import { SOLUTION_FOLDERS } from '../workbook/task-folders.ts';

/** The inputs of `grade dev check`, collected before any test runs. */
export interface PreparedCheck {
  readonly tasks: readonly PreparedTask[];
  readonly mistakes: readonly LoadedMistake[];
  /** Messages about missing or inconsistent content. */
  readonly problems: readonly string[];
}

export interface PreparedTask {
  readonly task: Task;
  readonly variants: readonly Variant[];
}

/**
 * Validates the tasks' content and builds, in `folder`, the variants that test their suites: starters, correct
 * solutions and mutants. For a task that builds on earlier ones, the seed selects which of their solutions are
 * combined.
 */
export async function prepareCheck(
  root: string,
  tasks: readonly Task[],
  folder: string,
  seed: number,
): Promise<PreparedCheck> {
  const problems: string[] = [];
  const mistakes = await loadMistakes(root).catch((error: unknown) => {
    problems.push((error as Error).message);
    return [];
  });
  const prepared = await Promise.all(tasks.map((task) => prepareTask(root, task, folder, mistakes, seed)));
  problems.push(...prepared.flatMap((task) => task.problems));
  const shared = mistakes.filter(({ task }) => task === null);
  if (shared.length > 0) problems.push(...missingMutantProblems(shared, await readAllMutantLabels(root)));
  problems.push(...(await comparisonProblems(root)));
  return { tasks: prepared, mistakes, problems };
}

async function prepareTask(
  root: string,
  task: Task,
  folder: string,
  mistakes: readonly LoadedMistake[],
  seed: number,
): Promise<PreparedTask & { readonly problems: readonly string[] }> {
  const [built, contents, starterDrift] = await Promise.all([
    buildVariants(root, task, folder),
    contentProblems(root, task),
    starterProblems(root, task),
  ]);
  // Only mutants have `planted`, which identifies the injected mistake.
  const labels = built.variants.flatMap((variant) => variant.planted ?? []);
  const taskMistakes = mistakes.filter((mistake) => mistake.task === task.id);
  const mutantProblems = [
    ...missingMutantProblems(taskMistakes, labels),
    ...affectsProblems(taskMistakes, task.manifest.exports),
    ...unknownMistakeProblems(mistakes, task.id, labels),
  ];
  return {
    task,
    variants: [...built.variants, ...buildMixes(root, task, seed)],
    problems: [...starterDrift, ...contents, ...built.problems, ...mutantProblems],
  };
}

async function starterProblems(root: string, task: Task): Promise<readonly string[]> {
  const starter = await loadStarter(root, task);
  if (starter === null || starter === (await readFile(task.submission, 'utf8').catch(() => ''))) return [];
  const file = relative(root, task.submission).replaceAll('\\', '/');
  return [
    `${file} is not the starter that the reference makes: \`grade dev starters ${task.id}\` writes it anew, over that file.`,
  ];
}

/** Reads the mutants of all tasks, because a shared mistake may have its mutants in a task that isn't being checked. */
async function readAllMutantLabels(root: string): Promise<readonly MutantLabel[]> {
  const tasks = new Set(globWorkbook(root, `${SOLUTION_FOLDERS}/*mutants.ts`).map((file) => basename(dirname(file))));
  const lists = await Promise.all([...tasks].map((task) => readMutants(root, task)));
  return lists.flatMap((mutants) => mutants ?? []).map(({ mistake, second = false }) => ({ mistake, second }));
}
