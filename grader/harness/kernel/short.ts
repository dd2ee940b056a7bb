import { canonicalText } from './plain.ts';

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
