import { readProgress } from '../progress/progress.ts';
import { withStepHistory } from '../progress/step-arrival.ts';
import type { ByTask } from '../progress/task-records.ts';
import { firstOpenStep } from '../../grading/results/lesson-steps.ts';
import type { Results, RunResult, TaskResult } from '../../grading/results/model.ts';
import { readLesson } from './read-lesson.ts';
import type { Workbook } from '../../grading/workbook/discover.ts';

/** Adds `isPlannedFailure`, `mayBeAttempted`, `reachedStep` and `lessonLine`. Call it before saving the result, because it reads the stored progress. */
export async function withPlaceInLesson(
  { root, loadTasks }: Workbook,
  run: RunResult,
  hashes: ByTask<string>,
): Promise<RunResult> {
  const [{ tasks }, progress] = await Promise.all([loadTasks(), readProgress(root)]);
  const place = (result: TaskResult): TaskResult => {
    const step = firstOpenStep(result);
    const task = tasks.find(({ id }) => id === result.task);
    if (!task || step === undefined) return result;
    const heading = new RegExp(`^#+ Step ${step}:`);
    const lessonLine =
      readLesson(task)
        .split('\n')
        .findIndex((line) => heading.test(line)) + 1;
    return { ...withStepHistory(result, progress[task.id], hashes[task.id]), ...(lessonLine > 0 && { lessonLine }) };
  };
  return { ...run, tasks: run.tasks.map(place) };
}

/** Removes those fields and `otherVersion`, because result formats must not depend on earlier gradings or hide a diagnosis. */
export function withoutPlaceInLesson<Run extends Results>(run: Run): Run {
  return {
    ...run,
    tasks: run.tasks.map(
      ({
        isPlannedFailure: _planned,
        mayBeAttempted: _attempted,
        reachedStep: _reached,
        lessonLine: _line,
        otherVersion: _version,
        ...result
      }) => result,
    ),
  };
}
