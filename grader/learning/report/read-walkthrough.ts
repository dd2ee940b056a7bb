import type { Walkthrough } from './terminal/hint-lines.ts';
import { hintedStep } from './views/hints.ts';
import type { Task, TaskResult } from '../../grading/results/model.ts';
import { walkthroughOf } from '../study/folds.ts';
import { readLesson } from '../study/read-lesson.ts';

/** Returns the walkthrough of the step that the result's hints are about, if the lesson has one. */
export function readWalkthrough(task: Task, result: TaskResult): Walkthrough | undefined {
  const step = hintedStep(result, task);
  const markdown = step && walkthroughOf(readLesson(task), step.number);
  return step && markdown !== undefined ? { step, markdown } : undefined;
}
