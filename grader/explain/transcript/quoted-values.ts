import { abridgedValue } from '../../harness/protocol/value-text.ts';

/** A value that a message quotes in the form of `canonicalText`, and its position in the message. */
export interface Literal {
  readonly value: unknown;
  readonly start: number;
  readonly end: number;
}

/** The first alternative skips a string that `valueText` has already put in single quotes. */
const LITERAL_START = /(?<!\w)'[^'"\n]*"[^'\n]*'|\b(?:Map|Set)\{|[[{"]/g;
const TOKEN = /"(?:[^"\\\n]|\\.)*"|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|true|false|null|undefined|…|Map\{|Set\{|=>|[[\]{}:,]/y;
const CLOSING: Readonly<Record<string, string>> = { '[': ']', '{': '}', 'Map{': '}', 'Set{': '}' };
const DEPTH_MAX = 32;
/** Stands for a value that a check doesn't care about, as in `{"error":…,"ok":false}`. */
const ANY_VALUE = Symbol('any value');

/**
 * Rewrites the values that a check quotes, in the notation of `valueText`. A suite's or checker's message is a plain
 * string, in which the authors' interface has values as `canonicalText`. The message is unchanged if two different
 * values would look alike.
 */
export function readableText(text: string): string {
  const sources = new Map<string, string>();
  let [result, position] = ['', 0];
  for (const { value, start, end } of findLiterals(text)) {
    const [source, shown] = [
      text.slice(start, end),
      abridgedValue(value, (part) => (part === ANY_VALUE ? '…' : undefined)),
    ];
    if ((sources.get(shown) ?? source) !== source) return text;
    sources.set(shown, source);
    result += text.slice(position, start) + shown;
    position = end;
  }
  return result + text.slice(position);
}

/** Returns the outermost strings and collections in a message. */
export function findLiterals(text: string): readonly Literal[] {
  const literals: Literal[] = [];
  for (const { index: start } of text.matchAll(LITERAL_START)) {
    if (start < (literals.at(-1)?.end ?? 0)) continue;
    try {
      TOKEN.lastIndex = start;
      literals.push({ value: readValue(text, readToken(text), 0), start, end: TOKEN.lastIndex });
    } catch {
      // The bracket or quote belongs to the prose.
    }
  }
  return literals;
}

function readToken(text: string, required?: string): string {
  const token = TOKEN.exec(text)?.[0];
  if (token === undefined || token !== (required ?? token)) throw new SyntaxError('Unexpected text');
  return token;
}

function readValue(text: string, first: string, depth: number): unknown {
  const closing = CLOSING[first];
  if (closing === undefined || depth > DEPTH_MAX) return first === 'undefined' ? undefined : JSON.parse(first);
  const separator = first === '{' ? ':' : first === 'Map{' ? '=>' : undefined;
  const entries: [unknown, unknown][] = [];
  for (let token = readToken(text); token !== closing; token = readToken(text)) {
    if (entries.length > 0 && token !== ',') throw new SyntaxError('Expected a comma');
    const key = readValue(text, entries.length > 0 ? readToken(text) : token, depth + 1);
    if (separator) readToken(text, separator);
    const next = separator && readToken(text);
    entries.push([key, next === '…' ? ANY_VALUE : next && readValue(text, next, depth + 1)]);
  }
  if (separator) return first === '{' ? Object.fromEntries(entries as [string, unknown][]) : new Map(entries);
  const items = entries.map(([item]) => item);
  return first === '[' ? items : new Set(items);
}
