/** Breaks text at spaces so that no line is wider than asked; only a longer word is cut, behind a comma if there is one far enough. */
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

/** No more lines than that; what is left out shows as an ellipsis. */
export function firstLines(text: string, width: number, most: number): readonly string[] {
  const lines = wrap(text, width);
  return lines.length <= most ? lines : [...lines.slice(0, most - 1), cut(lines.slice(most - 1).join(' '), width)];
}

/** On one line, with an ellipsis where it doesn't fit. */
export function cut(text: string, width: number): string {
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

/** The width for prose in a terminal of that width: longer lines are hard to read. */
export function readingWidth(width: number): number {
  return Math.min(width, READING_WIDTH_MAX);
}
