import type { TaskResult } from '../../../grading/results/model.ts';
import { TEXT } from './shared-texts.ts';

/** Says that another version of the workbook graded the result. Empty if this one did. */
export function otherVersionNotice({ otherVersion, points, maxPoints }: TaskResult): string {
  if (!otherVersion) return '';
  const advice = points < maxPoints ? 'Grade again to see the lines of your code.' : TEXT.gradeAgain;
  return `This result was graded by ${otherVersion === 'later' ? 'a later' : 'an earlier'} version of the workbook. ${advice}`;
}
