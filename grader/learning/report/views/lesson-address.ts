import { stepAnchor } from '../../../grading/workbook/step-anchors.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';

/** Returns the address of a lesson, relative to the workbook. A beginner needs the text before the first step too. */
export function lessonAddress(task: string, step = 1): string {
  return `${taskFolder(task)}/README.md${step > 1 ? `#${stepAnchor(step)}` : ''}`;
}
