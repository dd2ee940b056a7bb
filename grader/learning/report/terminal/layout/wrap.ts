import { eastAsianWidth } from 'get-east-asian-width';

/**
 * A command within a sentence, with the punctuation around it. Outside its quotes, it ends at a backtick, a parenthesis,
 * a gap between columns, or a punctuation mark before a space.
 */
const COMMAND = /([`(]?\b(?:npx\sgrade|npm\srun)\b(?:"[^"]*"|(?![.,;:] | [ (])[^`])*\S* *)/;

/**
 * Wraps text at spaces to `width` columns (at least 20). An overlong word is split, after a comma if the second half of
 * the line has one. A command is never split, so that it works when it is copied: if it doesn't fit, it starts a line.
 */
export function wrap(text: string, width: number): readonly string[] {
  return text.split('\n').flatMap((line) => wrapLine(line, Math.max(width, 20)));
}

function wrapLine(line: string, width: number): readonly string[] {
  if (widthOf(line) <= width) return [line];
  const lines: string[] = [];
  let current = '';
  for (const word of wordsOf(line)) {
    if (current !== '' && widthOf(current) + widthOf(word.trimEnd()) > width) {
      lines.push(current.trimEnd());
      current = '';
    }
    current += word;
    if (COMMAND.test(word)) continue;
    let remaining = widthOf(current.trimEnd());
    while (remaining > width) {
      const fitting = prefixWithin(current, width);
      const toComma = fitting.slice(0, fitting.lastIndexOf(',') + 1);
      const piece = widthOf(toComma) - 1 > width / 2 ? toComma : fitting;
      lines.push(piece);
      current = current.slice(piece.length);
      remaining -= widthOf(piece);
    }
  }
  return current.trimEnd() === '' ? lines : [...lines, current.trimEnd()];
}

/** Each word keeps its trailing space. A command counts as one word. */
function wordsOf(line: string): readonly string[] {
  return line.split(COMMAND).flatMap((part, i) => (i % 2 === 1 ? [part] : part.split(/(?<= )/).filter(Boolean)));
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

/** Wraps a line so that only its first part has the full width. The others start with `continuation`. */
export function wrapHanging(line: string, width: number, continuation: string): readonly string[] {
  const [first = ''] = wrap(line, width);
  // Slice the original line, because rejoining wrapped lines would insert spaces into split words.
  const rest = line.slice(first.length).trimStart();
  return [first, ...(rest === '' ? [] : wrapAfter(continuation, rest, width))];
}

/** Wraps text to at most `maxLines` lines, ending with an ellipsis if truncated. */
export function firstLines(text: string, width: number, maxLines: number): readonly string[] {
  const lines = wrap(text, width);
  return lines.length <= maxLines
    ? lines
    : [...lines.slice(0, maxLines - 1), cut(lines.slice(maxLines - 1).join(' '), width)];
}

/** Fits text on one line, ending with an ellipsis if truncated. */
export function cut(text: string, width: number): string {
  const line = text.replaceAll('\n', ' ');
  return widthOf(line) <= width ? line : `${prefixWithin(line, Math.max(width - 1, 1)).trimEnd()}…`;
}

/** Returns the longest prefix of the text that fits in `width` columns. */
function prefixWithin(text: string, width: number): string {
  let prefix = '';
  let columns = 0;
  for (const character of text) {
    columns += characterWidth(character);
    if (columns > width) break;
    prefix += character;
  }
  return prefix;
}

/** Counts terminal columns. A sequence of joined emoji counts as its parts, because terminals differ on it. */
export function widthOf(text: string): number {
  let columns = 0;
  for (const character of text) columns += characterWidth(character);
  return columns;
}

/** Combining marks and joiners. */
const ZERO_WIDTH = /[\p{Mn}\p{Me}\u200c\u200d]/u;
const FIRST_COMBINING_MARK = 0x300;

function characterWidth(character: string): number {
  const codePoint = character.codePointAt(0) ?? 0;
  if (codePoint < FIRST_COMBINING_MARK) return 1;
  return ZERO_WIDTH.test(character) ? 0 : eastAsianWidth(codePoint);
}

export function padTo(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

const READING_WIDTH_MAX = 100;

/** Limits the width of prose, because long lines are hard to read. */
export function readingWidth(width: number): number {
  return Math.min(width, READING_WIDTH_MAX);
}

/** Pads each cell to the width of its column. */
export function alignColumns(rows: readonly (readonly string[])[], separator = '  '): readonly string[] {
  const columnWidth = (column: number): number => Math.max(...rows.map((row) => widthOf(row[column] ?? '')));
  return rows.map((row) =>
    row
      .map((cell, column) => padTo(cell, columnWidth(column)))
      .join(separator)
      .trimEnd(),
  );
}
