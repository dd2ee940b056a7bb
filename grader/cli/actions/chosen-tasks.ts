import { selectTasks } from '../../workbook/select.ts';
import { readLastRun } from '../../report/last-run.ts';
import type { Task } from '../../results/model.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { Session } from '../session.ts';

/** The tasks that these words name. A broken one is the grader's fault only when it was asked for. */
export async function chosenTasks(
  { root, cwd, loadTasks }: Session,
  words: readonly string[],
): Promise<readonly Task[]> {
  const { tasks, broken } = await loadTasks();
  const ids = [...tasks, ...broken].map(({ id }) => id).sort();
  const { ids: chosen, unknown } = selectTasks(words, ids, { root, cwd });
  if (unknown.length > 0) throw new UsageError(unknown.join('\n'));
  if (chosen.length === 0) throw new UsageError('There are no tasks in this workbook yet.');
  const unusable = broken.filter(({ id }) => chosen.includes(id));
  if (unusable.length > 0) throw new Error(unusable.map(({ message }) => message).join('\n'));
  return tasks.filter(({ id }) => chosen.includes(id));
}

/** The one task that a word names, or without a word the one that was graded last; `example` is a command that does it right. */
export async function chosenTask(session: Session, word: string | undefined, example: string): Promise<Task> {
  const [task, ...more] = word === undefined ? await gradedLast(session) : await chosenTasks(session, [word]);
  if (!task || more.length > 0) throw new UsageError(`Name one task, such as \`${example}\`.`);
  return task;
}

/** What one command has graded is kept at once, in any order: then it is the first of these that hasn't passed. */
const AT_ONCE_MS = 1000;

async function gradedLast({ root, loadTasks }: Session): Promise<readonly Task[]> {
  const { tasks } = await loadTasks();
  const runs = await Promise.all(tasks.map(async (task) => ({ task, last: await readLastRun(root, task.id) })));
  const kept = runs.flatMap(({ task, last }) => (last ? [{ task, ...last }] : []));
  const latest = Math.max(...kept.map(({ keptAtMs }) => keptAtMs));
  const together = kept.filter(({ keptAtMs }) => latest - keptAtMs < AT_ONCE_MS);
  return [together.find(({ result }) => result.points < result.maxPoints) ?? together[0]].flatMap((run) =>
    run ? [run.task] : [],
  );
}
