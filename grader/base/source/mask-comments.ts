/** A string or a template. */
export const STRING = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[^]|[^`\\])*`/g;

/** It needs no parser, but takes a quote in a regular expression for the start of a string. */
export const STRING_OR_COMMENT = new RegExp(String.raw`${STRING.source}|//.*|/\*[^]*?\*/`, 'g');

/**
 * Overwrites the comments in TypeScript code with vertical tabs. Positions stay the same, and the tabs match `\s` but
 * no literal space or line break.
 */
export function maskComments(code: string): string {
  return code.replace(STRING_OR_COMMENT, (text) => (text.startsWith('/') ? '\v'.repeat(text.length) : text));
}

/** Returns the lines of TypeScript code without comments, trailing spaces and blank lines. */
export function codeLinesOf(code: string): readonly string[] {
  const lines = maskComments(code).replaceAll('\v', '').split('\n');
  return lines.flatMap((line) => line.trimEnd() || []);
}
