import type { Message } from 'esbuild';
import type { LoadProblem } from '../../results/model.ts';

type Excerpt = Required<Pick<LoadProblem, 'frame'>> & Pick<LoadProblem, 'caret'>;

export interface CodeFrame extends Excerpt {
  readonly line: number;
  readonly column: number;
}

/** Formats the source around a compiler error, with a caret under it. Lines and columns are 1-based. */
export function codeFrame({ location }: Pick<Message, 'location'>, source: string): CodeFrame | null {
  if (!location) return null;
  const text = linesOf(source)[location.line - 1] ?? '';
  // esbuild counts bytes.
  const column = new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, location.column)).length;
  const frame = excerpt(source, location.line, expandTabs(text.slice(0, column)).length);
  return { line: location.line, column: column + 1, ...frame };
}

/** Formats the source around a line, and optionally a caret under it, after `caretIndent` spaces. */
export function excerpt(source: string, center: number, caretIndent?: number): Excerpt {
  const lines = linesOf(source);
  const first = Math.max(1, center - 2);
  const last = Math.min(lines.length, center + 1);
  const gutter = String(last).length;
  const frame: string[] = [];
  for (let line = first; line <= last; line += 1) {
    const expanded = expandTabs(lines[line - 1] ?? '');
    frame.push(`${String(line).padStart(gutter)} | ${expanded}`.trimEnd());
    if (line === center && caretIndent !== undefined) frame.push(`${' '.repeat(gutter)} | ${' '.repeat(caretIndent)}^`);
  }
  const caret = { row: center - first + 1, codeStart: gutter + ' | '.length };
  return { frame: frame.join('\n'), ...(caretIndent !== undefined && { caret }) };
}

function linesOf(source: string): readonly string[] {
  return source.split(/\r\n|\r|\n/);
}

/** Tab width varies between terminals, which would misalign the caret. */
function expandTabs(text: string): string {
  return text.replaceAll('\t', '  ');
}
