import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ReportOptions } from '../../report/terminal/paint.ts';
import { wrap } from '../../report/terminal/wrap.ts';

const ROUTE = 'tasks/interview-route.md';

/** Points to the interview route, if the workbook has one. */
export function routeLines({ root, width }: ReportOptions): readonly string[] {
  return existsSync(join(root, ROUTE)) ? wrap(`Interview ahead? Follow the ten-day route: ${ROUTE}`, width) : [];
}
