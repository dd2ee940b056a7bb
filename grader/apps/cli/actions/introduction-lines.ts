import type { ReportOptions } from '../../../learning/report/terminal/paint.ts';
import { wrap } from '../../../learning/report/terminal/wrap.ts';
import type { Progress } from '../../../grading/results/model.ts';
import { findGuide } from '../../../grading/workbook/guides.ts';

/** Points to the introduction until the learner has earned a point. */
export function introductionLines(progress: Progress, { root, width, paint }: ReportOptions): readonly string[] {
  const introduction = findGuide(root, 'introduction');
  if (introduction === undefined || Object.values(progress).some(({ best }) => best > 0)) return [];
  return ['', ...wrap(`New to consensus? Start with the introduction: ${introduction}`, width).map(paint.strong)];
}
