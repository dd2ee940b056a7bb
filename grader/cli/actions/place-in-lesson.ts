import { readProgress } from '../../progress/progress.ts';
import { withPlannedFailure } from '../../progress/step-arrival.ts';
import type { ByTask } from '../../progress/task-records.ts';
import { firstOpenStep } from '../../results/current-step.ts';
import type { Results, RunResult, TaskResult } from '../../results/model.ts';
import type { Session } from '../session.ts';
import { readLesson } from './read-walkthrough.ts';

/** Adds what only the learner's own reports use. Call it before the result is saved, because it reads the previous one. */
export async function withPlaceInLesson(
  { root, loadTasks }: Session,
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
    return { ...withPlannedFailure(result, progress[task.id], hashes[task.id]), ...(lessonLine > 0 && { lessonLine }) };
  };
  return { ...run, tasks: run.tasks.map(place) };
}

/** For output that depends only on the code, and hides nothing. */
export function withoutPlaceInLesson<Run extends Results>(run: Run): Run {
  return { ...run, tasks: run.tasks.map(({ isPlannedFailure: _planned, lessonLine: _line, ...result }) => result) };
}
