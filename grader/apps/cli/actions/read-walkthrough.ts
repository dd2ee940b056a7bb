import type { Walkthrough } from '../../../learning/report/terminal/hint-lines.ts';
import { hintedStep } from '../../../learning/report/views/hinted-step.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { walkthroughOf } from '../../../learning/study/folds.ts';
import { readLesson } from '../../../learning/study/read-lesson.ts';

/** Returns the walkthrough of the step that the result's hints are about, if the lesson has one. */
export function readWalkthrough(task: Task, result: TaskResult): Walkthrough | undefined {
  const step = hintedStep(result, task);
  const markdown = step && walkthroughOf(readLesson(task), step.number);
  return step && markdown !== undefined ? { step, markdown } : undefined;
}
