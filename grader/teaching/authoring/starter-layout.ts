/** The width that the site's editor shows. */
const LINE_WIDTH = 80;

/** A space after `,` or `;` or before `|`. An even number of quotes must follow, so that it is outside of strings. */
const CODE_BREAK = /(?:(?<=[,;]) | (?=\|))(?=[^']*(?:'[^']*'[^']*)*$)/;
/** A line break around an empty line, or before a list item, a tag or a table row. */
const BLOCK_BREAK = /\n(?=\n|[-*] |\d+\. |[@|])|(?<=\n)\n/;
/** A short `code span` counts as one word. */
const WORD = /(?:`[^`]{1,50}`|\S)+/g;
const LIST_MARKER = /^(?:[-*]|\d+\.) /;

export function importLines(
  keyword: 'import' | 'import type',
  names: readonly string[],
  from: string,
): readonly string[] {
  const line = `${keyword} { ${names.join(', ')} } from '${from}';`;
  if (line.length <= LINE_WIDTH) return [line];
  return [`${keyword} {`, ...names.map((name) => `  ${name},`), `} from '${from}';`];
}

/** `start` is the text before the parameters, and `end` the text after them. */
export function signatureLines(
  start: string,
  parameters: readonly string[],
  end: string,
  indent: string,
): readonly string[] {
  const line = indent + start + parameters.join(', ') + end;
  if (line.length <= LINE_WIDTH) return [line];
  return [indent + start, ...parameters.flatMap((one) => wrapCode(`${one},`, `${indent}  `)), ...wrapCode(end, indent)];
}

export function docComment(text: string, indent: string): readonly string[] {
  if (text === '') return [];
  const line = `${indent}/** ${text} */`;
  if (line.length <= LINE_WIDTH && !text.includes('\n')) return [line];
  return [`${indent}/**`, ...wrapText(text, `${indent} * `), `${indent} */`];
}

export function lineComment(text: string): readonly string[] {
  return wrapText(text, '// ');
}

function wrapCode(code: string, indent: string): readonly string[] {
  return fillLines(code.split(CODE_BREAK), indent, `${indent}  `);
}

function wrapText(text: string, prefix: string): readonly string[] {
  return text.split(BLOCK_BREAK).flatMap((block) => {
    const words = block.replaceAll(/\s+/g, ' ').match(WORD) ?? [];
    const hangingIndent = ' '.repeat(LIST_MARKER.exec(block)?.[0].length ?? 0);
    return words.length > 0 ? fillLines(words, prefix, prefix + hangingIndent) : prefix.trimEnd();
  });
}

function fillLines(pieces: readonly string[], firstPrefix: string, prefix: string): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + piece.length <= LINE_WIDTH) lines.splice(-1, 1, `${last} ${piece}`);
    else lines.push((last === undefined ? firstPrefix : prefix) + piece);
  }
  return lines;
}
