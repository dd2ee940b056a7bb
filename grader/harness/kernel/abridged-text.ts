import { canonicalText } from './plain.ts';
import { hashString } from './random.ts';

/** A string that would read as another value without its quotes, or else any quote with the backslashes that escape it. */
const QUOTES = /(?<!\\)("(?:-?\d+|true|false|null|undefined)")(?!:)|\\*"/g;

/**
 * Formats a number or a name for inline display: without needless quotes, and at most 80 characters long. For a value
 * that may be an object, `inlineValue` has the notation of reports.
 */
export function short(value: unknown): string {
  const text = canonicalText(value).replaceAll(QUOTES, '$1');
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}

/** A string that is padded beyond this length loses its padding. Any other is shown whole up to `WHOLE_LENGTH_MAX`. */
const PADDED_LENGTH_MAX = 80;
const WHOLE_LENGTH_MAX = 240;
const START_LENGTH = 40;
const PADDING_SHOWN = 7;

/**
 * Formats a string with `quote`. A long one is shown by its start and its length. Unless the rest is only padding, a
 * checksum follows, so that different strings still look different.
 */
export function abridgedString(text: string, quote: (text: string) => string): string {
  if (text.length <= PADDED_LENGTH_MAX) return quote(text);
  const start = text.slice(0, START_LENGTH);
  let paddingStart = text.length;
  while (paddingStart > 0 && text[paddingStart - 1] === text.at(-1)) paddingStart--;
  if (paddingStart <= START_LENGTH)
    return `${quote(`${text.slice(0, paddingStart + PADDING_SHOWN)}…`)} (${text.length} characters)`;
  if (text.length <= WHOLE_LENGTH_MAX) return quote(text);
  return `${quote(`${start}…`)} (${text.length} characters, checksum ${hashString(text).toString(36)})`;
}

/** Abridges the strings in a value's JSON or canonical text. */
export function withAbridgedStrings(json: string): string {
  return json.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"/g, (literal) =>
    abridgedString(JSON.parse(literal) as string, JSON.stringify),
  );
}
