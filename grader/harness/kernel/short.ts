import { canonicalText, isRecord } from './plain.ts';

/** Formats a value for inline display: without quotes, and at most 80 characters long. */
export function short(value: unknown): string {
  // Also strip the backslashes that escape quotes in nested strings.
  const text = canonicalText(value).replaceAll(/\\*"/g, '');
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}

/** Formats a value within `lengthMax` if possible, by replacing its innermost collections with their sizes. */
export function abbreviate(value: unknown, lengthMax: number): string {
  const whole = canonicalText(value);
  if (whole.length <= lengthMax) return whole;
  return [3, 2, 1].map((depth) => outline(value, depth)).find((text) => text.length <= lengthMax) ?? outline(value, 0);
}

function outline(value: unknown, depth: number): string {
  if (value instanceof Map || value instanceof Set) return `(size ${value.size})`;
  if (Array.isArray(value))
    return depth === 0 ? `(length ${value.length})` : `[${value.map((item) => outline(item, depth - 1)).join(',')}]`;
  if (!isRecord(value)) return canonicalText(value);
  if (depth === 0) return '(object)';
  return `{${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}:${outline(item, depth - 1)}`)
    .join(',')}}`;
}
