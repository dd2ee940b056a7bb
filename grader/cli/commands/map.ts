import { findChangedTasks } from '../../progress/changed-files.ts';
import { checkProgressFile, readProgress } from '../../progress/progress.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { mapLines } from '../../report/terminal/map-lines.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { introductionLines } from '../actions/introduction-lines.ts';
import { readStandings } from '../actions/read-standings.ts';
import { routeLines } from '../actions/route-lines.ts';

/** `grade` without arguments: prints the task map, with the learner's progress and the next task. */
export async function showMap({ root, terminal, loadTasks }: Session): Promise<ExitCode> {
  const [discovery, progress, damaged] = await Promise.all([loadTasks(), readProgress(root), checkProgressFile(root)]);
  const [changed, standings] = await Promise.all([
    findChangedTasks(root, discovery.tasks, progress),
    readStandings(root, discovery.tasks, progress),
  ]);
  const options = reportOptions(root, terminal);
  terminal.print([
    ...mapLines(discovery, progress, options, changed, standings),
    ...introductionLines(progress, options),
    ...routeLines(options),
  ]);
  if (damaged !== null) terminal.note(damaged);
  return discovery.broken.length > 0 ? exitCodes.graderError : exitCodes.passed;
}
