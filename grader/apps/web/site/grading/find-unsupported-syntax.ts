import { parse, tokTypes, type Token } from 'acorn';
import { hasBuiltIn } from '../../features/built-in-slot.ts';

/** acorn's declarations omit a token's value. */
interface RegExpToken extends Token {
  readonly value: { readonly value: RegExp | null };
}

/** In `for (using of list)` and `export { using as a }`, `using` is a variable's name and declares nothing. */
const CONTEXTUAL_KEYWORDS: ReadonlySet<string> = new Set(['as', 'of']);

/**
 * Returns the first piece of compiled code that is valid JavaScript, but that this engine can't parse: `using`, or a
 * regular expression such as `/(?i:a)/`. The engine would reject the whole file, so no stand-in can report it.
 */
export function findUnsupportedSyntax(code: string): string | undefined {
  let found: string | undefined;
  let previous = '';
  const onToken = (token: Token): void => {
    const text = code.slice(token.start, token.end);
    const isUsing = previous === 'using' && token.type === tokTypes.name && !CONTEXTUAL_KEYWORDS.has(text);
    if (isUsing && !hasBuiltIn('Symbol.dispose')) found ??= '“using”';
    if (token.type === tokTypes.regexp && (token as RegExpToken).value.value === null) found ??= text;
    previous = text;
  };
  try {
    parse(code, { ecmaVersion: 'latest', sourceType: 'module', onToken });
  } catch {
    // No engine accepts the code, so the error is the learner's.
    return undefined;
  }
  return found;
}
