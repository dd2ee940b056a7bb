import { plural } from '../../support/plural.ts';
import type { TaskView } from '../views/view.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

/** Formats the code's console output. A report that lists no tests gets only the command that shows it. */
export function printedLines(
  { rerunArguments, printed, results }: TaskView,
  { width }: ReportOptions,
): readonly string[] {
  if (printed.length === 0) return [];
  const indented = (text: string, indent: string): readonly string[] =>
    wrap(text, width - indent.length).map((line) => indent + line);
  if (results.length === 0)
    return indented(
      `Your code printed in ${plural(printed.length, 'test')}. To see it: npx grade ${rerunArguments} --details`,
      '  ',
    );
  return printed.flatMap(({ heading, lines }) => [
    '',
    ...indented(`${heading}:`, '  '),
    ...lines.flatMap((line) => indented(line, '    ')),
  ]);
}
