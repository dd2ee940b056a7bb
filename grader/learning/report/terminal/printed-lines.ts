import { plural } from '../../../base/text/plural.ts';
import type { TaskView } from '../views/view.ts';
import type { ReportOptions } from './paint.ts';
import { wrapAfter } from './wrap.ts';

/** Formats the code's console output. A report that lists no tests gets only the command that shows it. */
export function printedLines(
  { rerunArguments, printed, results }: TaskView,
  { width }: ReportOptions,
): readonly string[] {
  if (printed.length === 0) return [];
  if (results.length === 0)
    return wrapAfter('  ', `${countPrints(printed)} To see it: npx grade ${rerunArguments} --details`, width);
  return printed.flatMap(({ heading, lines }) => [
    '',
    ...wrapAfter('  ', `${heading}:`, width),
    ...lines.flatMap((line) => wrapAfter('    ', line, width)),
  ]);
}

export function countPrints(printed: TaskView['printed']): string {
  return `Your code printed in ${plural(printed.length, 'test')}.`;
}
