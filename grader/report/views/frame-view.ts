import type { CodeFrame, Failure } from '../../harness/suite/outcome.ts';
import { escapeText } from '../../support/escape.ts';

/** An excerpt of the submission, with the likely faulty lines marked. */
export interface FrameView {
  /** The most likely line, such as `tasks/task-02-log-matching/log-matching.ts:20, in mergeEntries`. */
  readonly location: string;
  /** The number of that line, if it is in the graded file. */
  readonly line: number | null;
  readonly rows: readonly FrameRow[];
}

export interface FrameRow {
  /** The marker and line number. All gutters of a frame have the same width. */
  readonly gutter: string;
  readonly text: string;
  /** The line's number; null for a note. */
  readonly line: number | null;
  /** `note` holds the values that were observed on the preceding line. */
  readonly kind: 'context' | 'marked' | 'note';
}

export function frameView({ marks, source }: CodeFrame, { faultyEvent, events }: Failure, file: string): FrameView {
  const [best] = marks;
  const lines = source.map(({ line, text }) => ({ line, text: escapeText(text.replaceAll('\t', '  ').trimEnd()) }));
  const functionAt = (line: number): string | undefined => (marks.find((mark) => mark.line === line) ?? best)?.function;
  // Lines of the same function keep their relative indentation.
  const marginOf = (line: number): number =>
    Math.min(...lines.filter((other) => functionAt(other.line) === functionAt(line)).map(({ text }) => indentOf(text)));
  const digits = String(lines.at(-1)?.line).length;
  const gutterOf = (marker: string, line: number | ''): string => `${marker} ${String(line).padStart(digits)} |`;
  const needsTime = marks.some(({ at }) => at !== undefined && at !== faultyEvent);
  const rows = lines.flatMap(({ line, text }): readonly FrameRow[] => {
    const mark = marks.find((one) => one.line === line);
    const code = text.slice(marginOf(line));
    if (!mark) return [{ gutter: gutterOf(' ', line), text: code, line, kind: 'context' }];
    const marked: FrameRow = { gutter: gutterOf('>', line), text: code, line, kind: 'marked' };
    if (mark.notes.length === 0) return [marked];
    const time = needsTime && mark.at !== undefined ? `${events === undefined ? 'call ' : 'event #'}${mark.at}: ` : '';
    const note = `${' '.repeat(indentOf(code))}└ ${time}${escapeText(mark.notes.join(', '))}`;
    return [marked, { gutter: gutterOf(' ', ''), text: note, line: null, kind: 'note' }];
  });
  return {
    location: escapeText(`${file}:${best?.line}${best?.function ? `, in ${best.function}` : ''}`),
    line: best?.line ?? null,
    rows,
  };
}

function indentOf(text: string): number {
  return text.length - text.trimStart().length;
}
