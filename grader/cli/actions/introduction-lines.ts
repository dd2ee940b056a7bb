import type { ReportOptions } from '../../report/terminal/paint.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import type { Progress } from '../../results/model.ts';
import { findGuide } from '../../workbook/guides.ts';

/** Points to the introduction until the learner has earned a point. */
export function introductionLines(progress: Progress, { root, width, paint }: ReportOptions): readonly string[] {
  const introduction = findGuide(root, 'introduction');
  if (introduction === undefined || Object.values(progress).some(({ best }) => best > 0)) return [];
  return ['', ...wrap(`New to consensus? Start with the introduction: ${introduction}`, width).map(paint.strong)];
}
