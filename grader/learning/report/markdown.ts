/*
 * Writes untrusted text into GitHub Markdown. The result is also read as plain text, so a character is escaped only
 * where it could be markup.
 */

/** Matches a word that GitHub would link or replace, even if it were escaped: an address, `@name`, `#12` or `:emoji:`. */
const ACTIVE_WORD = /\/\/|www\.|@\S|(?:#|\bGH-)\d|:(?:[\w+-]*[a-z][\w+-]*|100|1234|[+-]1):/i;
/** Splits off the punctuation of the sentence around a word. */
const WORD_PARTS = /^([("'“]*)(.*?)([.,;:)"'”]*)$/s;

/** Each of these matches a character that could be inline markup. */
const INLINE_MARKUP = new RegExp(
  [
    /[`$*~]/,
    /\\(?![a-z\d])/,
    // An underscore within a word, as in write_ok, is no emphasis.
    /(?<![a-z\d])_|_(?![a-z\d])/,
    /<(?=[a-z/!?])/,
    /&(?=#?\w+;)/,
    // No text can define a link's label, so brackets are harmless without a destination.
    /(?<=\])\(/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
);
/** An operator between spaces is no emphasis. */
const OPERATOR = /^(?:\*+|~+|_+)$/;

/** Each of these matches up to the character that could begin a block. */
const BLOCK_STARTS = [
  /^>/,
  /^[-+#](?=[-# \t]|$)/,
  /^\d+[.)](?=\s|$)/,
  // A link's definition, a task's checkbox, a footnote or an alert.
  /^\[(?![^\]\\!^]{2,}\][^:])/,
];
/** Hashes at the end of a heading are dropped. */
const HEADING_END = /(?<=\s)#+$/;

/** Formats text for a paragraph, a heading or a list item. Line breaks become `<br>`. */
export function markdownText(text: string): string {
  const line = linesOf(text).map(escapeLine).join('<br>');
  const start = BLOCK_STARTS.map((pattern) => pattern.exec(line)?.[0]).find(Boolean);
  const escaped = start ? `${start.slice(0, -1)}\\${line.slice(start.length - 1)}` : line;
  return escaped.replace(HEADING_END, '\\$&');
}

/** Like `markdownText`, for a table's cell. There a bar needs a backslash even in a code span. */
export function cellText(text: string): string {
  return markdownText(text).replaceAll('|', '\\|');
}

/** Formats text for an HTML element such as `<summary>`, in which backslashes and backticks mean nothing. */
export function elementText(text: string): string {
  const escape = (part: string): string =>
    part.replaceAll(/&(?=[#\w])/g, '&amp;').replaceAll(/<(?=[a-z/!?])/gi, '&lt;');
  const formatWord = (word: string): string => (ACTIVE_WORD.test(word) ? `<code>${escape(word)}</code>` : escape(word));
  return linesOf(text)
    .map((line) => line.replaceAll(/\S+/g, formatWord))
    .join('<br>');
}

function linesOf(text: string): readonly string[] {
  return text
    .trim()
    .split(/\r\n?|\n/)
    .map((line) => line.trim());
}

function escapeLine(line: string): string {
  return line.replaceAll(/\S+/g, (word: string, at: number) => {
    if (OPERATOR.test(word) && line[at - 1] === ' ' && line[at + word.length] === ' ') return word;
    if (!ACTIVE_WORD.test(word)) return word.replaceAll(INLINE_MARKUP, '\\$&');
    const [, before = '', core = '', after = ''] = WORD_PARTS.exec(word) ?? [];
    return before + codeSpan(core) + after;
  });
}

/** Formats text as an inline code span. */
export function codeSpan(text: string): string {
  const line = text.replaceAll(/\r\n?|\n/g, ' ↵ ');
  const fence = '`'.repeat(longestBacktickRun(line) + 1);
  // Pad with spaces, because a backtick or space at either end would be read as part of the delimiter.
  return /^[` ]|[` ]$|^$/.test(line) ? `${fence} ${line} ${fence}` : fence + line + fence;
}

/** Formats lines as a code block whose fence is longer than any backtick run inside. */
export function fencedBlock(lines: readonly string[]): string {
  const fence = '`'.repeat(Math.max(3, longestBacktickRun(lines.join('\n')) + 1));
  return [`${fence}text`, ...lines, fence].join('\n');
}

function longestBacktickRun(text: string): number {
  return Math.max(0, ...Array.from(text.matchAll(/`+/g), ([run]) => run.length));
}
