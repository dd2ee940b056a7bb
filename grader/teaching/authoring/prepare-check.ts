import { readFile } from 'node:fs/promises';
import { basename, dirname, relative } from 'node:path';
import { loadCatalogue, loadMistakes, type LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import { nearest } from '../../base/text/typos.ts';
import type { Task } from '../../grading/results/model.ts';
import { messageOf } from '../../base/text/message-of.ts';
import { UsageError } from '../../base/usage-error.ts';
import { globWorkbook } from '../../grading/workbook/archive.ts';
import {
  checklistProblems,
  comparisonProblems,
  contentProblems,
  unknownMistakeProblems,
  missingMutantProblems,
  affectsProblems,
  type MutantLabel,
} from './content-problems.ts';
import { loadStarter } from './starter-of.ts';
import { buildMixes, buildVariants } from './variants.ts';
import { readMutantFiles, type MutantFile } from './mutant-files.ts';
import { SOLUTION_FOLDERS } from '../../grading/workbook/task-folders.ts';
import { missingCheckpointMutantProblems, plannedMistakeProblems } from './checkpoints/step-problems.ts';
import type { Variant } from './variant.ts';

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
  const { mistakes, checklist } = await loadCatalogue(root).catch((error: unknown) => {
    problems.push((error as Error).message);
    return { mistakes: [], checklist: [] };
  });
  const prepared = await Promise.all(tasks.map((task) => prepareTask(root, task, folder, mistakes, seed)));
  problems.push(...prepared.flatMap((task) => task.problems));
  problems.push(...tasks.flatMap((task) => checklistProblems(task, checklist)));
  const shared = mistakes.filter(({ task }) => task === null);
  if (shared.length > 0) problems.push(...missingMutantProblems(shared, await readAllMutantLabels(root)));
  problems.push(...(await comparisonProblems(root)));
  return { tasks: prepared, mistakes, problems };
}

/** Prepares the check of one mistake: its mutants in any of the tasks, and those tasks' references. */
export async function prepareMistakeCheck(
  root: string,
  tasks: readonly Task[],
  folder: string,
  id: string,
): Promise<PreparedCheck> {
  const mistakes = await loadMistakes(root).catch(messageOf);
  if (typeof mistakes === 'string') return { tasks: [], mistakes: [], problems: [mistakes] };
  const mistake = findMistake(mistakes, id);
  const candidates = tasks.filter((task) => mistake.task === null || mistake.task === task.id);
  if (candidates.length === 0)
    throw new UsageError(`${mistake.id} belongs to ${mistake.task ?? ''}. Name that task, or none.`);
  const built = await Promise.all(
    candidates.map(async (task) => {
      const files = await readMutantFiles(root, task.id);
      const options = { only: [mistake.id], mistakes, withUntrusted: true };
      return { task, files, ...(await buildVariants(root, task, files, folder, options)) };
    }),
  );
  const labels =
    mistake.task === null ? await readAllMutantLabels(root) : built.flatMap(({ files }) => files.flatMap(labelsOf));
  const problems = [
    ...built.flatMap((one) =>
      one.problems.length > 0 ? one.problems : missingCheckpointMutantProblems(one.task, [mistake], one.variants),
    ),
    ...missingMutantProblems([mistake], labels),
    ...candidates.flatMap(({ manifest }) =>
      mistake.task === null ? [] : affectsProblems([mistake], manifest.exports),
    ),
  ];
  const withMutants = built.filter(({ variants }) => variants.some(({ planted }) => planted));
  if (withMutants.length === 0 && problems.length === 0)
    throw new UsageError(`${mistake.id} has its mutants in other tasks. Name no task to check all of them.`);
  return { tasks: withMutants, mistakes, problems };
}

function findMistake(mistakes: readonly LoadedMistake[], id: string): LoadedMistake {
  const mistake = mistakes.find((one) => one.id.toUpperCase() === id.toUpperCase());
  if (mistake) return mistake;
  const suggestion = nearest(
    id.toUpperCase(),
    mistakes.map((one) => one.id),
  );
  throw new UsageError(
    `There is no mistake \`${id}\`. ${suggestion === null ? 'Its id is the name of its file in a mistakes/ folder, such as L3-HALF.' : `Did you mean \`${suggestion}\`?`}`,
  );
}

async function prepareTask(
  root: string,
  task: Task,
  folder: string,
  mistakes: readonly LoadedMistake[],
  seed: number,
): Promise<PreparedTask & { readonly problems: readonly string[] }> {
  const files = await readMutantFiles(root, task.id);
  const [built, contents, starterDrift] = await Promise.all([
    buildVariants(root, task, files, folder, { mistakes, withUntrusted: true }),
    contentProblems(root, task),
    starterProblems(root, task),
  ]);
  const taskMistakes = mistakes.filter((mistake) => mistake.task === task.id);
  const mutantProblems = [
    ...missingMutantProblems(taskMistakes, files.flatMap(labelsOf)),
    ...(built.problems.length === 0
      ? [...missingCheckpointMutantProblems(task, mistakes, built.variants), ...plannedMistakeProblems(task, mistakes)]
      : []),
    ...affectsProblems(taskMistakes, task.manifest.exports),
    ...files.flatMap((one) => unknownMistakeProblems(mistakes, one.file, labelsOf(one))),
  ];
  return {
    task,
    variants: [...built.variants, ...buildMixes(root, task, seed)],
    problems: [...starterDrift, ...contents, ...built.problems, ...mutantProblems],
  };
}

async function starterProblems(root: string, task: Task): Promise<readonly string[]> {
  const text = await readFile(task.submission, 'utf8').catch(() => '');
  try {
    const starter = await loadStarter(root, task);
    if (starter === null || starter === text) return [];
  } catch (error) {
    if (error instanceof UsageError) return [error.message];
    throw error;
  }
  const file = relative(root, task.submission).replaceAll('\\', '/');
  return [
    `${file} is not the generated starter. If it has your own code, \`npx grade reset ${task.id}\` backs that up and restores the starter. If you have changed the contract, run \`npx grade dev starters ${task.id}\`.`,
  ];
}

/** Reads the mutants of all tasks, because a shared mistake may have its mutants in a task that isn't being checked. */
async function readAllMutantLabels(root: string): Promise<readonly MutantLabel[]> {
  const tasks = new Set(globWorkbook(root, `${SOLUTION_FOLDERS}/*mutants.ts`).map((file) => basename(dirname(file))));
  const files = await Promise.all([...tasks].map((task) => readMutantFiles(root, task)));
  return files.flat().flatMap(labelsOf);
}

function labelsOf({ mutants, untrusted = [] }: MutantFile): readonly MutantLabel[] {
  return [...mutants, ...untrusted].flatMap((mutant) =>
    'mistake' in mutant ? [{ mistake: mutant.mistake, second: mutant.second ?? false }] : [],
  );
}
