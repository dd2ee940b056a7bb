/** Matches Markdown and HTML metacharacters, URLs that GitHub would link, `@name` mentions and `#12` references. */
const SPECIAL_CHARACTERS = /[&<>\\`*_[\]|~$]|(?<=\w):(?=\/\/)|(?<=\bwww)\.|[@#](?=\w)/gi;
/** Matches a prefix that would start a list, heading or horizontal rule. */
const LINE_START = /^\s*(?:[-+=#]|\d+[.)])/;

/**
 * Escapes text for GitHub Markdown. Uses character references because, unlike backslashes, they work in paragraphs,
 * table cells and HTML alike.
 */
export function markdownText(text: string): string {
  return text
    .replaceAll(SPECIAL_CHARACTERS, (character) =>
      /[@#]/.test(character) ? `${character}&#8203;` : characterReference(character),
    )
    .split('\n')
    .map((line) => line.trim().replace(LINE_START, (start) => start.slice(0, -1) + characterReference(start.slice(-1))))
    .join('<br>');
}

function characterReference(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}

/** Formats text as an inline code span. */
export function codeSpan(text: string): string {
  const line = text.replaceAll('\n', ' ↵ ');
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
