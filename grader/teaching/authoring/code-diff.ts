import { hunksOf, lineDiff, type Hunk } from '../../base/text/line-diff.ts';
import { maskComments } from '../../base/source/mask-comments.ts';

/** Compares two sources without their comments and blank lines, which the hunks' line numbers don't count either. */
export function codeDiff(first: string, second: string): readonly Hunk[] {
  return hunksOf(lineDiff(bareCode(first), bareCode(second)));
}

function bareCode(source: string): string {
  const lines = maskComments(source).replaceAll('\v', '').split('\n');
  return lines.flatMap((line) => line.trimEnd() || []).join('\n');
}
