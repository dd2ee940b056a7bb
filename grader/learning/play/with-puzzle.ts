import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { newWorkFolder } from '../../grading/runner/work-folder.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';

/**
 * Calls `use` with a temporary copy of the task whose submission is the puzzle's deliberately buggy code. The copy
 * omits `own`, the learner's solutions to earlier tasks.
 */
export async function withPuzzle<T>(
  { own: _own, ...task }: Task,
  { code }: Puzzle,
  use: (task: Task) => Promise<T>,
): Promise<T> {
  const folder = newWorkFolder();
  try {
    const submission = join(folder, task.manifest.file);
    await writeFile(submission, code);
    return await use({ ...task, submission });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
