import { maskComments } from '../../base/source/mask-comments.ts';
import type { Span } from './splice.ts';

const TOKEN = /[\w$]+|\S/g;
const WORD = /^[\w$]/;
const CLOSING = /^[)\]}>]$/;
/** Punctuation that a formatter adds when it wraps a list: a trailing separator, or the leading `|` of a union. */
const LIST_PUNCTUATION = /[,;](?=\s*[)\]}>])|(?<=[=:]\s+)\|(?=\s)/g;

type Replaced = { readonly code: string } | { readonly occurrences: number };

/**
 * Replaces the only occurrence of `snippet` in `code`, even if the layout or the comments have changed since the snippet
 * was copied. Returns the number of occurrences if there is not exactly one.
 */
export async function replaceSnippet(code: string, snippet: string, replacement: string): Promise<Replaced> {
  const outsideComments = await replaceIn(code, snippet, replacement, maskComments);
  if ('code' in outsideComments) return outsideComments;
  // The snippet may quote a comment.
  const anywhere = await replaceIn(code, snippet, replacement, (text) => text);
  return 'code' in anywhere || outsideComments.occurrences === 0 ? anywhere : outsideComments;
}

async function replaceIn(
  code: string,
  snippet: string,
  replacement: string,
  mask: (code: string) => string,
): Promise<Replaced> {
  for await (const candidate of candidatesFor(code, mask(code), snippet)) {
    const [span, ...others] = findSnippet(mask(candidate), snippet);
    if (others.length > 0) return { occurrences: others.length + 1 };
    if (span) return { code: candidate.slice(0, span.start) + replacement + candidate.slice(span.end) };
  }
  return { occurrences: 0 };
}

/** Yields the code, then equivalent programs that differ in optional parentheses where the snippet might be. */
async function* candidatesFor(code: string, masked: string, snippet: string): AsyncGenerator<string> {
  yield code;
  const tokens = snippet.replace(/[(),;|]/g, ' ').match(TOKEN);
  if (!tokens) return;
  const gap = String.raw`[\s(),;|]*`;
  for (const span of findAll(masked, gap + tokens.map((token) => RegExp.escape(token)).join(gap) + gap)) {
    // The parser takes half a second to load, and few snippets need it.
    const { varyParentheses } = await import('./optional-parentheses.ts');
    yield* varyParentheses(code, span);
  }
}

/** Returns the matches of the strictest pattern that has any, so that layout still distinguishes similar places. */
function findSnippet(code: string, snippet: string): readonly Span[] {
  const exact = findAll(code, RegExp.escape(snippet));
  const body = snippet.trim();
  if (exact.length > 0 || body === '') return exact;
  const [before = '', after = ''] = snippet.split(body);
  const pattern = tokenPattern(body);
  const withSameMargins = findAll(code, before + pattern + after);
  if (withSameMargins.length > 0) return withSameMargins;
  const notInsideWord = String.raw`(?!(?<=[\w$])[\w$])`;
  return findAll(code, (before && notInsideWord) + pattern + (after && notInsideWord));
}

/** Returns a regular expression that matches the tokens of `text` in any layout. */
function tokenPattern(text: string): string {
  const tokens = text.replace(LIST_PUNCTUATION, '').match(TOKEN) ?? [];
  return tokens.map((token, i) => gapPattern(tokens[i - 1], token) + RegExp.escape(token)).join('');
}

function gapPattern(previous: string | undefined, next: string): string {
  if (previous === undefined) return '';
  if (CLOSING.test(next)) return String.raw`[,;]?\s*`;
  if (previous === '=' || previous === ':') return String.raw`(?:\s+\|)?\s*`;
  return WORD.test(previous) && WORD.test(next) ? String.raw`\s+` : String.raw`\s*`;
}

function findAll(code: string, pattern: string): readonly Span[] {
  return Array.from(code.matchAll(new RegExp(pattern, 'g')), (match) => ({
    start: match.index,
    end: match.index + match[0].length,
  }));
}
