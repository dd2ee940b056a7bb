import type { Walkthrough } from '../../report/terminal/hint-lines.ts';
import { hintedStep } from '../../report/views/hinted-step.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import { foldsOf, isWalkthrough, WALKTHROUGH } from '../../study/folds.ts';
import { readLesson } from '../../study/read-lesson.ts';

/** Returns the walkthrough of the step that the result's hints are about, if the lesson has one. */
export function readWalkthrough(task: Task, result: TaskResult): Walkthrough | undefined {
  const step = hintedStep(result, task);
  if (!step) return undefined;
  const lesson = readLesson(task);
  // Loading the parser takes time.
  if (!lesson.includes(WALKTHROUGH)) return undefined;
  const fold = foldsOf(lesson).find((one) => isWalkthrough(one) && one.step === step.number);
  return fold && { step, markdown: fold.body };
}
