import { findChangedTasks } from '../../progress/changed-files.ts';
import { checkProgressFile, readProgress } from '../../progress/progress.ts';
import { hasGrade } from '../../progress/merge-progress.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { mapLines } from '../../report/terminal/map-lines.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { introductionLines } from '../actions/introduction-lines.ts';
import { routeLines } from '../actions/route-lines.ts';

/** `grade` without arguments: prints the task map, with the learner's progress and the next task. */
export async function showMap({ root, terminal, loadTasks }: Session): Promise<ExitCode> {
  const [discovery, progress, damaged] = await Promise.all([loadTasks(), readProgress(root), checkProgressFile(root)]);
  const changed = await findChangedTasks(root, discovery.tasks, progress);
  const unsolved = taskStatuses(discovery.tasks, progress).filter(
    ({ task, isDone }) => !isDone && hasGrade(progress[task.id]),
  );
  // Imported on demand, so that the map of a new or finished workbook loads no results.
  const standings =
    unsolved.length > 0
      ? await (await import('../actions/read-standings.ts')).readStandings(root, unsolved)
      : undefined;
  const options = reportOptions(root, terminal);
  terminal.print([
    ...mapLines(discovery, progress, options, changed, standings),
    ...introductionLines(progress, options),
    ...routeLines(options),
  ]);
  if (damaged !== null) terminal.note(damaged);
  return discovery.broken.length > 0 ? exitCodes.graderError : exitCodes.passed;
}
