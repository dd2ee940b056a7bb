import { hunksOf, lineDiff, type Hunk } from '../../base/text/line-diff.ts';
import { codeLinesOf } from '../../base/source/mask-comments.ts';

/** Compares two sources without their comments and blank lines, which the hunks' line numbers don't count either. */
export function codeDiff(first: string, second: string): readonly Hunk[] {
  return hunksOf(lineDiff(codeLinesOf(first).join('\n'), codeLinesOf(second).join('\n')));
}
