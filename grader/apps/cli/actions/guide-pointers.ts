import type { Progress } from '../../../grading/results/model.ts';
import { findGuide } from '../../../grading/workbook/guides.ts';
import type { ReportOptions } from '../../../learning/report/terminal/layout/paint.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';

/** Points to the introduction until the learner has earned a point. */
export function introductionLines(progress: Progress, { root, width, paint }: ReportOptions): readonly string[] {
  const introduction = findGuide(root, 'introduction');
  if (introduction === undefined || Object.values(progress).some(({ best }) => best > 0)) return [];
  return ['', ...wrap(`New to consensus? Start with the introduction: ${introduction}`, width).map(paint.strong)];
}

/** Points to the interview route, if the workbook has one. */
export function routeLines({ root, width }: ReportOptions): readonly string[] {
  const route = findGuide(root, 'route');
  return route === undefined ? [] : wrap(`Interview ahead? Follow the ten-day route: ${route}`, width);
}
