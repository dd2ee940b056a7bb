import type { CauseView } from '../views/cause-view.ts';
import type { Layout } from './paint.ts';
import { wrap, wrapAfter } from './wrap.ts';

const COLUMN_GAP = 2;
/** The caller indents all lines by this much; facts are indented a second time. */
const INDENT = 2;

/** Formats the function at fault with its actual and expected behaviour. */
export function causeLines({ lead, place, facts }: CauseView, { width, paint }: Layout): readonly string[] {
  const column = Math.max(0, ...facts.map(({ label }) => label.length + 1)) + COLUMN_GAP;
  const factLines = facts.flatMap(({ label, text }) =>
    wrapAfter(' '.repeat(INDENT) + `${label}:`.padEnd(column), text, width - INDENT),
  );
  return [...wrap(`${lead}: ${place}`, width - INDENT).map((line) => paint.strong(line)), ...factLines];
}
