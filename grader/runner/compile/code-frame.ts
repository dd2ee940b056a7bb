import type { Message } from 'esbuild';

export interface CodeFrame {
  readonly line: number;
  readonly column: number;
  readonly frame: string;
}

/** Formats the source around a compiler error, with a caret under it. Lines and columns are 1-based. */
export function codeFrame({ location }: Pick<Message, 'location'>, source: string): CodeFrame | null {
  if (!location) return null;
  const lines = source.split(/\r\n|\r|\n/);
  const text = lines[location.line - 1] ?? '';
  // esbuild counts bytes.
  const column = new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, location.column)).length;
  const first = Math.max(1, location.line - 2);
  const last = Math.min(lines.length, location.line + 1);
  const gutter = String(last).length;
  const frame: string[] = [];
  for (let line = first; line <= last; line += 1) {
    const expanded = expandTabs(lines[line - 1] ?? '');
    frame.push(`${String(line).padStart(gutter)} | ${expanded}`.trimEnd());
    if (line === location.line) {
      frame.push(`${' '.repeat(gutter)} | ${' '.repeat(expandTabs(text.slice(0, column)).length)}^`);
    }
  }
  return { line: location.line, column: column + 1, frame: frame.join('\n') };
}

/** Tab width varies between terminals, which would misalign the caret. */
function expandTabs(text: string): string {
  return text.replaceAll('\t', '  ');
}
