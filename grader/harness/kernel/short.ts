import { canonicalText } from './plain.ts';

/** A string that would read as another value without its quotes, or else any quote with the backslashes that escape it. */
const QUOTES = /(?<!\\)("(?:-?\d+|true|false|null|undefined)")(?!:)|\\*"/g;

/** Formats a value for inline display: without needless quotes, and at most 80 characters long. */
export function short(value: unknown): string {
  const text = canonicalText(value).replaceAll(QUOTES, '$1');
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}
