import { escapeText } from '../../../base/text/escape.ts';

/** Returns a copy without undefined fields, and with unprintable characters made visible. HTML is not escaped. */
export function escapeDeep<T>(value: T): T {
  if (typeof value === 'string') return escapeText(value) as T;
  if (Array.isArray(value)) return value.map(escapeDeep) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, item]) =>
      item === undefined ? [] : [[escapeText(key), escapeDeep(item as unknown)]],
    ),
  ) as T;
}
