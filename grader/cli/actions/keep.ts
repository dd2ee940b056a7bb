import { saveLastRun } from '../../report/last-run.ts';
import type { RunResult } from '../../results/model.ts';
import { saveProgress } from '../../progress/progress.ts';
import type { Session } from '../session.ts';

/** Keeps what a grading of the learner's own files has shown; where that can't be done, it says so. Answers whether there was room for it. */
export async function keep({ root, terminal }: Session, result: RunResult): Promise<boolean> {
  let hasRoom = true;
  for (const save of [saveProgress, saveLastRun]) {
    const unsaved = await save(root, result);
    if (unsaved === null) continue;
    terminal.note(unsaved.sentence);
    if (unsaved.isDiskFull) hasRoom = false;
  }
  return hasRoom;
}
