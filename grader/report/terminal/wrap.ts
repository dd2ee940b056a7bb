/**
 * Wraps text at spaces to `width` columns (at least 20). An overlong word is split, after a comma if the second half of
 * the line has one.
 */
export function wrap(text: string, width: number): readonly string[] {
  return text.split('\n').flatMap((line) => wrapLine(line, Math.max(width, 20)));
}

function wrapLine(line: string, width: number): readonly string[] {
  if (widthOf(line) <= width) return [line];
  const lines: string[] = [];
  let current = '';
  for (const word of line.split(/(?<= )/)) {
    if (current !== '' && widthOf(current) + widthOf(word.trimEnd()) > width) {
      lines.push(current.trimEnd());
      current = '';
    }
    current += word;
    const characters = Array.from(current);
    const end = widthOf(current.trimEnd());
    let start = 0;
    while (end - start > width) {
      const piece = characters.slice(start, start + width);
      const comma = piece.lastIndexOf(',');
      const cut = comma > width / 2 ? comma + 1 : width;
      lines.push(piece.slice(0, cut).join(''));
      start += cut;
    }
    if (start > 0) current = characters.slice(start).join('');
  }
  return current.trimEnd() === '' ? lines : [...lines, current.trimEnd()];
}

/** Wraps text that follows `prefix`. Later lines start with `continuation`, which must be at least as wide. */
export function wrapAfter(
  prefix: string,
  text: string,
  width: number,
  continuation = ' '.repeat(widthOf(prefix)),
): readonly string[] {
  if (!text.includes('\n') && widthOf(prefix + text) <= width) return [prefix + text];
  return wrap(text, width - widthOf(continuation)).map((line, i) => (i === 0 ? prefix : continuation) + line);
}

/** Wraps text to at most `maxLines` lines, ending with an ellipsis if truncated. */
export function firstLines(text: string, width: number, maxLines: number): readonly string[] {
  const lines = wrap(text, width);
  return lines.length <= maxLines
    ? lines
    : [...lines.slice(0, maxLines - 1), cut(lines.slice(maxLines - 1).join(' '), width)];
}

/** Fits text on one line, ending with an ellipsis if truncated. */
function cut(text: string, width: number): string {
  const line = text.replaceAll('\n', ' ');
  return widthOf(line) <= width
    ? line
    : `${Array.from(line)
        .slice(0, Math.max(width - 1, 1))
        .join('')
        .trimEnd()}…`;
}

export function widthOf(text: string): number {
  return Array.from(text).length;
}

export function padTo(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

const READING_WIDTH_MAX = 100;

/** Limits the width of prose, because long lines are hard to read. */
export function readingWidth(width: number): number {
  return Math.min(width, READING_WIDTH_MAX);
}
