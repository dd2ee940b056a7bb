import { formatList } from '../../../base/text/format-list.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-id.ts';
import { wrap } from './wrap.ts';

const NAMES_MAX = 3;

/** Offers back the graded work of these tasks. */
export function lostWorkLines(ids: readonly string[], width: number): readonly string[] {
  if (ids.length === 0) return [];
  const names = ids.map((id) => escapeText(shortId(id)));
  const tasks = names.length > NAMES_MAX ? `${names.length} tasks` : formatList(names);
  return [
    ...wrap(`Your graded code for ${tasks} was overwritten or deleted, but a copy is kept.`, width),
    `To get it back: npx grade restore${names.length === 1 ? ` ${tasks}` : ''}`,
  ];
}
