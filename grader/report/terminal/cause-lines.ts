import type { CauseView } from '../views/cause-view.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

const COLUMN_GAP = 2;
/** What these lines are indented by, and their facts once more. */
const INDENT = 2;

/** The function at fault, and below it what it did and should have done; `lay` says what becomes of a text that is too long. */
export function causeLines(
  { place, facts }: CauseView,
  { width, paint }: Pick<ReportOptions, 'width' | 'paint'>,
  lay = wrap,
): readonly string[] {
  const column = Math.max(0, ...facts.map(({ label }) => label.length + 1)) + COLUMN_GAP;
  const told = facts.flatMap(({ label, text }) =>
    lay(text, width - 2 * INDENT - column).map(
      (line, i) => `${''.padEnd(INDENT)}${(i === 0 ? `${label}:` : '').padEnd(column)}${line}`,
    ),
  );
  return [...lay(`Where it goes wrong: ${place}`, width - INDENT).map((line) => paint.strong(line)), ...told];
}
