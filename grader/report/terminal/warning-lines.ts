import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

/** Formats a warning's headline with its other paragraphs indented below. */
export function warningLines(
  [headline, ...paragraphs]: readonly string[],
  { width, paint }: ReportOptions,
): readonly string[] {
  if (headline === undefined) return [];
  return [
    ...wrap(headline, width - 4).map((line, i) => `  ${i === 0 ? paint.warn('!') : ' '} ${paint.strong(line)}`),
    ...paragraphs.flatMap((text) => wrap(text, width - 6)).map((line) => `      ${line}`),
  ];
}
