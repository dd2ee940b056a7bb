import { STRING_OR_COMMENT } from './mask-comments.ts';

const DEEP_INDENT = ' '.repeat(80);

/** The likely place of a brace that a file lacks. */
export interface MissingBrace {
  /** The 1-based line at whose end the brace belongs. */
  readonly line: number;
  readonly message: string;
}

interface Line {
  readonly number: number;
  readonly indent: number;
  /** Without indentation, comments and the contents of strings. */
  readonly code: string;
}

/** A pair of braces. `indent` is that of the statement that opens it, which may start on an earlier line. */
interface Block {
  readonly opening: Line;
  readonly indent: number;
  closing?: Line;
}

/**
 * Guesses from the indentation where a brace is missing in code that doesn't parse. Returns undefined if the braces are
 * balanced, or if the indentation doesn't show the place.
 */
export function findMissingBrace(source: string): MissingBrace | undefined {
  const lines = linesOf(source);
  const { blocks, unopened } = matchBraces(lines);
  if (blocks.some(({ closing }) => !closing)) return unopened ? undefined : guessClosing(blocks, lines);
  return unopened && guessOpening(blocks, lines, unopened);
}

function linesOf(source: string): readonly Line[] {
  const masked = source
    .replace(/\r\n?/g, '\n')
    // The rest of a template's last line only continues its statement.
    .replace(
      STRING_OR_COMMENT,
      (text) => (text.startsWith('/') ? '' : '""') + text.replace(/.+/g, '').replace(/\n$/, `\n${DEEP_INDENT}`),
    );
  return masked
    .split('\n')
    .map((text, i) => ({ number: i + 1, indent: indentOf(text), code: text.trim() }))
    .filter(({ code }) => code !== '');
}

/** Counts pairs of spaces, so that one stray space makes no difference. */
function indentOf(text: string): number {
  return Math.floor(text.replaceAll('\t', '  ').search(/\S/) / 2);
}

/** Returns the blocks in the order in which they open, and the first line with a `}` that closes none. */
function matchBraces(lines: readonly Line[]): { readonly blocks: readonly Block[]; readonly unopened?: Line } {
  const blocks: Block[] = [];
  const open: Block[] = [];
  const parenthesisIndents: number[] = [];
  let unopened: Line | undefined;
  for (const line of lines) {
    let { indent } = line;
    for (const [bracket] of line.code.matchAll(/[(){}]/g)) {
      if (bracket === '(') parenthesisIndents.push(indent);
      else if (bracket === ')') indent = Math.min(indent, parenthesisIndents.pop() ?? indent);
      else if (bracket === '{') {
        const block = { opening: line, indent };
        blocks.push(block);
        open.push(block);
      } else {
        const block = open.pop();
        if (block) block.closing = line;
        else unopened ??= line;
      }
    }
  }
  return { blocks, ...(unopened && { unopened }) };
}

/** A block that lacks its `}` takes that of the block around it, and so on outwards. The innermost is the culprit. */
function guessClosing(blocks: readonly Block[], lines: readonly Line[]): MissingBrace | undefined {
  const outermost = blocks.findLast(({ closing }) => !closing);
  if (!outermost) return undefined;
  const culprit =
    blocks
      .slice(blocks.indexOf(outermost))
      .filter(({ opening, closing, indent }) => closing && closing !== opening && closing.indent < indent)
      .sort((a, b) => (a.closing?.number ?? 0) - (b.closing?.number ?? 0))[0] ?? outermost;
  const { opening, indent } = culprit;
  const next = lines.findIndex(
    (line) => line.number > opening.number && line.indent <= indent && !/^(case|default)\b/.test(line.code),
  );
  const end = lines.at(next < 0 ? -1 : next - 1);
  // Without an indented body, nothing shows where the block ends.
  if (!end || (end === opening && (opening.code.endsWith('{') || culprit === outermost))) return undefined;
  const place = end === opening ? 'on that line' : `after line ${end.number}`;
  const message = `a \`}\` is missing. Judging by the indentation, the \`{\` on line ${opening.number} should be closed ${place}.`;
  return { line: end.number, message };
}

/** A `}` that lacks its `{` closes the block around it, which is indented less. */
function guessOpening(blocks: readonly Block[], lines: readonly Line[], unopened: Line): MissingBrace | undefined {
  const early = blocks.flatMap(({ closing, indent }) =>
    closing?.code.startsWith('}') && closing.indent > indent && closing.number <= unopened.number ? closing : [],
  );
  const closing = early.sort((a, b) => a.number - b.number)[0] ?? unopened;
  const start = lines.findLast(({ number, indent }) => number < closing.number && indent <= closing.indent);
  if (!start || !closing.code.startsWith('}')) return undefined;
  if (start.indent < closing.indent || /[;{}]$/.test(start.code) || lines[lines.indexOf(start) + 1] === closing)
    return {
      line: closing.number,
      message: `a \`}\` has no \`{\`. Judging by the indentation, it is the one on line ${closing.number}: remove it, or add its \`{\`.`,
    };
  const message = `a \`{\` is missing. Judging by the indentation, the \`}\` on line ${closing.number} closes a block that should open on line ${start.number}.`;
  return { line: start.number, message };
}
