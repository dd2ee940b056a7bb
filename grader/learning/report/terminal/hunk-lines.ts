import { escapeText } from '../../../base/text/escape.ts';
import type { Hunk } from '../../../base/text/line-diff.ts';
import type { ReportOptions } from './paint.ts';

/** Formats a hunk with an indent: `-` marks the lines of the first text, and `+` those of the second. */
export function hunkLines({ lines }: Hunk, paint: ReportOptions['paint']): readonly string[] {
  return lines.map(({ of, text }) => {
    const line = escapeText(text);
    if (of === 'both') return `    ${line}`.trimEnd();
    return of === 'first' ? paint.bad(`  - ${line}`.trimEnd()) : paint.good(`  + ${line}`.trimEnd());
  });
}
