import { hasGrade } from '../../../progress/merge-progress.ts';
import { taskStatuses } from '../../../progress/task-status.ts';
import type { Progress, Task } from '../../../results/model.ts';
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
  const { steps = [], tests } = task.manifest;
  // Code that doesn't load earns nothing, and keeps the step of an earlier text.
  const reached = status.last > 0 ? (entry.step?.number ?? 0) : 0;
  const current = status.isDone ? Infinity : reached;
  const stepMarks = steps.map((_, i): StepMark => {
    const hasPassed = i + 1 < current && tests.some(({ step }) => step === i + 1);
    return { status: hasPassed ? 'passed' : 'untested', isCurrent: i + 1 === current };
  });
  return { points: status.last, maxPoints: status.max, isDone: status.isDone, stepMarks };
}
