import { parse, tokTypes, type Token } from 'acorn';

/** acorn's declarations omit a token's value. */
interface RegExpToken extends Token {
  readonly value: { readonly value: RegExp | null };
}

/**
 * Returns the first regular expression in compiled code that is valid JavaScript, but that this engine can't construct,
 * such as `/(?i:a)/` in an older one. The engine would reject the whole file, so no stand-in can report it.
 */
export function findUnsupportedRegExp(code: string): string | undefined {
  let found: string | undefined;
  const onToken = (token: Token): void => {
    if (token.type === tokTypes.regexp && (token as RegExpToken).value.value === null)
      found ??= code.slice(token.start, token.end);
  };
  try {
    parse(code, { ecmaVersion: 'latest', sourceType: 'module', onToken });
  } catch {
    // No engine accepts the code, so the error is the learner's.
    return undefined;
  }
  return found;
}
