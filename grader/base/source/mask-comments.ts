/** A string literal (captured) or a comment. */
const STRING_OR_COMMENT = /('(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`)|\/\/.*|\/\*[^]*?\*\//g;

/**
 * Overwrites the comments in TypeScript code with vertical tabs. Positions stay the same, and the tabs match `\s` but
 * no literal space or line break.
 */
export function maskComments(code: string): string {
  return code.replace(STRING_OR_COMMENT, (match, literal?: string) => literal ?? '\v'.repeat(match.length));
}
