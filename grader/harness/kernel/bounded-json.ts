import type { Json } from './codec.ts';
import { canonicalText } from './plain.ts';

/** Values may come from the submission and are stored in results, so their size is limited. */
const VALUE_LENGTH_MAX = 2048;
const FACTS_MAX = 16;

/** Returns a JSON copy of `facts`, without the values that are too long or that JSON cannot represent. */
export function toBoundedJson<T extends object>(facts: T): { readonly [Key in keyof T]?: Json } {
  const entries = Object.entries(facts)
    .slice(0, FACTS_MAX)
    .flatMap(([key, value]): [string, Json][] => {
      try {
        const text = canonicalText(value);
        return value === undefined || text.length > VALUE_LENGTH_MAX ? [] : [[key, JSON.parse(text) as Json]];
      } catch {
        return [];
      }
    });
  return Object.fromEntries(entries) as { readonly [Key in keyof T]?: Json };
}
