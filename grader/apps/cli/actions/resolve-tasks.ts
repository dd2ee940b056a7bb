import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { IncompleteWorkbookError } from '../../../grading/workbook/missing-folders.ts';
import { hasFuzzTargets, withFuzzTest } from '../../../grading/workbook/fuzz-targets.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { referencesIn } from '../../../grading/workbook/solutions.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { selectTasks } from '../../../grading/workbook/select.ts';
import { readLastRun, readLastRunOf } from '../../../learning/progress/last-run.ts';
import type { Task } from '../../../grading/results/model.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { describeMissingRun } from './describe-missing-run.ts';
import { isGradingAlias } from '../aliases.ts';
import type { CommandContext } from '../command-context.ts';
import { suchAs } from './edition-examples.ts';

/** Resolves command-line arguments to tasks. A task that fails to load is an error only if it is selected. */
export async function resolveTasks(context: CommandContext, selectors: readonly string[]): Promise<readonly Task[]> {
  const { root, cwd, loadTasks } = context;
  const { tasks, broken, withdrawn = [] } = await loadTasks();
  const ids = [...tasks, ...broken].map(({ id }) => id).sort();
  const { ids: chosen, unknown } = selectTasks(selectors, ids, { root, cwd });
  if (unknown.length > 0) {
    requireTaskFolders(context, unknown);
    const absent = describeAbsentTasks(context, unknown, withdrawn);
    // This module and `look-up.ts` are imported lazily, so that gradings don't load the search.
    const { describeUnknownTasks } = await import('./describe-unknown-task.ts');
    const message =
      absent.length > 0 ? absent.join('\n') : describeUnknownTasks(context, { selectors, unknown }, tasks);
    if (!selectors.some((word) => /^mistakes?$/i.test(word))) throw new UsageError(message);
    const { withClosestAnswers } = await import('./look-up.ts');
    throw new UsageError(await withClosestAnswers(context, 'common mistakes', message));
  }
  if (chosen.length === 0) throw new UsageError(TEXT.noTasks);
  const unusable = broken.filter(({ id }) => chosen.includes(id));
  if (unusable.length > 0) throw new Error(unusable.map(({ message }) => message).join('\n'));
  return tasks.filter(({ id }) => chosen.includes(id));
}

/** Throws if an argument names a task of which the full workbook has only the solutions. */
function requireTaskFolders({ root, cwd }: CommandContext, unmatched: readonly string[]): void {
  if (hasArchive(root)) return;
  const { ids } = selectTasks(unmatched, [...referencesIn(root).keys()], { root, cwd });
  const missing = ids.map(taskFolder).filter((folder) => !existsSync(join(root, folder)));
  if (missing.length > 0) throw new IncompleteWorkbookError(missing);
}

/** Explains the arguments that name a task which this hand-out leaves out. Its archive has every task's reference. */
function describeAbsentTasks(
  { root, cwd }: CommandContext,
  unmatched: readonly string[],
  withdrawn: readonly Task[],
): readonly string[] {
  if (!hasArchive(root)) return [];
  const absent = [...new Set([...withdrawn.map(({ id }) => id), ...referencesIn(root).keys()])];
  return selectTasks(unmatched, absent, { root, cwd }).ids.map((id) => {
    const reason = withdrawn.some((task) => task.id === id)
      ? `was withdrawn from this edition, so it can't be graded. Your files in ${taskFolder(id)} are unchanged.`
      : 'is not in this edition.';
    return `${shortId(id)} ${reason} Run \`npx grade\` to list the tasks.`;
  });
}

/** Like `resolveTasks`, but skips leading aliases such as `test`. If no task follows, selects the task graded last. */
export async function resolveTasksToGrade(context: CommandContext, words: readonly string[]): Promise<readonly Task[]> {
  const discovery = await context.loadTasks();
  const start = words.findIndex((word) => !isGradingAlias(word, discovery));
  return start === -1
    ? [await resolveTask(context, undefined, 'npx grade task-01')]
    : resolveTasks(context, words.slice(start));
}

/** Resolves the option `--tasks`, such as `3,4,membership`. Without it, selects every task and every elective. */
export async function resolveTaskList(context: CommandContext, list: unknown): Promise<readonly Task[]> {
  if (list === undefined) return resolveTasksOrEverything(context);
  const selectors = typeof list === 'string' ? list.split(',').map((word) => word.trim()) : [''];
  if (selectors.includes(''))
    throw new UsageError('Give --tasks once, with the tasks separated by commas, such as --tasks 3,4,membership.');
  return resolveTasks(context, selectors);
}

/** Like `resolveTasks`, but no arguments select every task and every elective. */
export async function resolveTasksOrEverything(
  context: CommandContext,
  selectors: readonly string[] = [],
): Promise<readonly Task[]> {
  const { tasks, broken } = await context.loadTasks();
  return resolveTasks(context, selectors.length > 0 ? selectors : [...tasks, ...broken].map(({ id }) => id));
}

/**
 * Resolves an argument to exactly one task, by default the one graded last. `example` is a valid command to show in the
 * error message.
 */
export async function resolveTask(
  context: CommandContext,
  selector: string | undefined,
  example: string,
): Promise<Task> {
  const [task, ...more] =
    selector === undefined ? await findLastGraded(context) : await resolveTasks(context, [selector]);
  if (task && more.length === 0) return task;
  const reason = task ? '' : 'No task has been graded yet. ';
  throw new UsageError(`${reason}Name one task${await suchAs(context, example)}.`);
}

/** Like `resolveTask`, for a command that examines the failure of a grading or, with `--fuzz`, of a generated case. */
export async function resolveFailedTask(
  context: CommandContext,
  args: { readonly task?: string | undefined; readonly fuzz?: boolean | undefined; readonly seed?: number | undefined },
  example: string,
): Promise<Task> {
  const task = await resolveTask(context, args.task, example);
  if (!args.fuzz) return task;
  const [fuzzed, id] = [withFuzzing(context, task), shortId(task.id)];
  const last = await readLastRunOf(context.root, fuzzed);
  if (args.seed !== undefined || last.result) return fuzzed;
  throw new UsageError(
    last.reason === 'not-graded'
      ? `${id} has no failure from fuzzing. To search for one: npx grade fuzz ${id}`
      : describeMissingRun(context, task.id, last, `npx grade fuzz ${id}`),
  );
}

/** Adds the fuzz test to a task, or throws if the task has no targets. */
export function withFuzzing({ root }: CommandContext, task: Task): Task {
  if (hasFuzzTargets(root, task.id)) return withFuzzTest(task);
  const id = shortId(task.id);
  throw new UsageError(`This workbook has no fuzz targets for ${id}. To try more schedules: npx grade ${id} --fresh`);
}

/**
 * Results saved within this interval count as one grading. The first of its tasks without full points is the default
 * task.
 */
const SAME_GRADING_MS = 1000;

async function findLastGraded(context: CommandContext): Promise<readonly Task[]> {
  const { root, loadTasks } = context;
  const { tasks } = await loadTasks();
  const runs = await Promise.all(tasks.map(async (task) => ({ task, last: await readLastRun(root, task.id) })));
  const stored = runs.flatMap(({ task, last }) => (last.result ? [{ task, ...last }] : []));
  const unusable = runs.find(({ last }) => !last.result && last.reason !== 'not-graded');
  if (stored.length === 0 && unusable && !unusable.last.result)
    throw new UsageError(describeMissingRun(context, unusable.task.id, unusable.last));
  const latest = Math.max(...stored.map(({ savedAtMs }) => savedAtMs));
  const lastBatch = stored.filter(({ savedAtMs }) => latest - savedAtMs < SAME_GRADING_MS);
  return [lastBatch.find(({ result }) => result.points < result.maxPoints) ?? lastBatch[0]].flatMap((run) =>
    run ? [run.task] : [],
  );
}
