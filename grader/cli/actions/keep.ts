import { saveLastRun } from '../../report/last-run.ts';
import type { RunResult } from '../../results/model.ts';
import { saveProgress } from '../../progress/progress.ts';
import type { Session } from '../session.ts';

/** Keeps what a grading of the learner's own files has shown; where that can't be done, it says so. Answers whether there was room for it. */
export async function keep({ root, terminal, loadTasks }: Session, result: RunResult): Promise<boolean> {
  const { tasks } = await loadTasks();
  let hasRoom = true;
  for (const unsaved of [await saveProgress(root, tasks, result), await saveLastRun(root, result)]) {
    if (unsaved === null) continue;
    terminal.note(unsaved.sentence);
    if (unsaved.isDiskFull) hasRoom = false;
  }
  return hasRoom;
}
