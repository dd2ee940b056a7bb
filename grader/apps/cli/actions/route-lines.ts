import type { ReportOptions } from '../../../learning/report/terminal/paint.ts';
import { wrap } from '../../../learning/report/terminal/wrap.ts';
import { findGuide } from '../../../grading/workbook/guides.ts';

/** Points to the interview route, if the workbook has one. */
export function routeLines({ root, width }: ReportOptions): readonly string[] {
  const route = findGuide(root, 'route');
  return route === undefined ? [] : wrap(`Interview ahead? Follow the ten-day route: ${route}`, width);
}
