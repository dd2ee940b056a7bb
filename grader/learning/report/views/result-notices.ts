import { formatList, plural } from '../../../base/text/grammar.ts';
import { explainingSlipOf } from '../../../grading/results/likely-mistake.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { isSolved } from '../../../grading/results/verdicts.ts';
import { TEXT } from './shared-texts.ts';

export function withheldPointsText(points: number): string {
  return `Your course's tests are worth ${plural(points, 'more point')}.`;
}

export function publicTestsPassText(withheldPoints: number): string {
  return `All public tests pass. ${withheldPointsText(withheldPoints)}`;
}

/** Says what remains untested, in place of "Solved". Empty if a test does not pass or nothing is withheld. */
export function withheldNotice(result: TaskResult): string {
  const { withheldPoints, steps = [], tests } = result;
  if (withheldPoints === undefined || !isSolved(result)) return '';
  const untested = steps.flatMap((_, i) => (tests.some(({ step }) => step === i + 1) ? [] : [String(i + 1)]));
  const text = publicTestsPassText(withheldPoints);
  if (untested.length === 0) return text;
  return `${text} Only they check ${untested.length === 1 ? 'step' : 'steps'} ${formatList(untested)}.`;
}

/** Says that another version of the workbook graded the result. Empty if this one did. */
export function otherVersionNotice(result: TaskResult): string {
  const { otherVersion, points, maxPoints } = result;
  if (!otherVersion) return '';
  const lacksLines = points < maxPoints && !explainingSlipOf(result);
  const advice = lacksLines ? 'Grade again to see the lines of your code.' : TEXT.gradeAgain;
  return `This result was graded by ${otherVersion === 'later' ? 'a later' : 'an earlier'} version of the workbook. ${advice}`;
}
