import { findChangedTasks } from '../../../learning/progress/changed-files.ts';
import { checkProgressFile, readProgress } from '../../../learning/progress/progress.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { taskMap, type TaskMap } from '../../../learning/report/terminal/map-lines.ts';
import type { CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { introductionLines, routeLines } from '../actions/guide-pointers.ts';
import { restoreOffer } from '../actions/work-backups.ts';
import { readStandings } from '../../../learning/report/standing-store.ts';

/** `grade` without arguments: prints the task map, with the learner's progress and the next task. */
export async function showMap(context: CommandContext): Promise<ExitCode> {
  const { lines, notes, hasBrokenTask } = await readMap(context);
  context.terminal.print(lines);
  for (const note of notes) context.terminal.note(note);
  return hasBrokenTask ? exitCodes.graderError : exitCodes.passed;
}

interface WorkbookMap extends TaskMap {
  readonly notes: readonly string[];
  readonly hasBrokenTask: boolean;
}

export async function readMap(context: CommandContext): Promise<WorkbookMap> {
  const { root, terminal, loadTasks } = context;
  const [discovery, progress, damaged] = await Promise.all([loadTasks(), readProgress(root), checkProgressFile(root)]);
  const [changed, standings, offer] = await Promise.all([
    findChangedTasks(root, discovery.tasks, progress),
    readStandings(root, discovery.tasks, progress),
    restoreOffer(context),
  ]);
  const options = reportOptions(root, terminal);
  const { lines, list, rows } = taskMap(discovery, progress, options, changed, standings);
  return {
    lines: [...lines, ...introductionLines(progress, options), ...routeLines(options)],
    list,
    rows,
    notes: [...(damaged === null ? [] : [damaged]), ...offer],
    hasBrokenTask: discovery.broken.length > 0,
  };
}
