import { clip } from '../../protocol/value-text.ts';
import type { CodeFrame, MarkedLine } from '../findings.ts';
import type { FailurePath, PathLine } from './call-path.ts';
import { spansLine, type SourceOutline, type Statement } from './statements.ts';

/** A minified file would otherwise fill the report. */
const LINE_LENGTH_MAX = 400;

/** Describes the marked lines with the values that they have on the path. */
export function buildFrame(
  markedLines: readonly number[],
  { excerpt, calls }: FailurePath,
  { statements, source }: SourceOutline,
): CodeFrame {
  const deciding = excerpt.filter(({ isDeciding }) => isDeciding);
  const marks = markedLines.map((line): MarkedLine => {
    const isOnLine = (one: Statement | PathLine): boolean => spansLine(one, line);
    const call = [...calls, ...excerpt, ...deciding].findLast(({ lines }) => lines.some(isOnLine));
    const at = call?.node !== undefined || !call?.isDeciding ? call?.number : undefined;
    return {
      line,
      function: statements.find(isOnLine)?.function ?? '',
      ...(at !== undefined && { at }),
      notes: call?.lines.findLast(isOnLine)?.notes ?? [],
    };
  });
  const entry = deciding[0]?.functions[0];
  return {
    marks,
    ...(entry !== undefined && { entry }),
    source: markedLines
      .toSorted((a, b) => a - b)
      .map((line) => ({ line, text: clip(source[line - 1] ?? '', LINE_LENGTH_MAX) })),
  };
}
