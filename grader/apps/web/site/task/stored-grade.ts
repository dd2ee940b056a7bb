import { hasGrade } from '../../../../learning/progress/merge-progress.ts';
import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import { standingOf } from '../../../../learning/report/views/standing.ts';
import type { Progress, Task } from '../../../../grading/results/model.ts';
import type { StepMark } from './step-marks.ts';

/** What is known about a grading without its result, as after an import. */
export interface StoredGrade {
  readonly points: number;
  readonly maxPoints: number;
  readonly isDone: boolean;
  readonly stepMarks: readonly StepMark[];
}

export function storedGradeOf(task: Task, progress: Progress): StoredGrade | undefined {
  const entry = progress[task.id];
  const [status] = taskStatuses([task], progress);
  if (!status || !hasGrade(entry)) return undefined;
  const stepMarks = standingOf(status, undefined).steps.map(({ state, isCurrent }): StepMark => ({
    status: state === 'passed' ? state : 'untested',
    isCurrent,
  }));
  return { points: status.last, maxPoints: status.max, isDone: status.isDone, stepMarks };
}
