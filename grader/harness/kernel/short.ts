import { canonicalText } from './plain.ts';

/** Formats a value for inline display: without quotes, and at most 80 characters long. */
export function short(value: unknown): string {
  // Also strip the backslashes that escape quotes in nested strings.
  const text = canonicalText(value).replaceAll(/\\*"/g, '');
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}
