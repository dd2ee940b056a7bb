import { canonicalText, isRecord } from '../kernel/plain.ts';
import { findInPresentations } from './registry.ts';

/** A digest or signature. A number's digits alone are not taken for one. */
const HASH = /^(?=.*[a-f])[0-9a-f]{16}$/;
/** Transcripts show as many characters of a digest. */
const HASH_LENGTH_SHOWN = 6;
const BARE_KEY = /^(?:[A-Za-z_$][\w$]*|\d+)$/;
/** These fields say what a message or command is, so they come first. */
const TAG_FIELDS = ['type', 'op'];

/**
 * Formats plain data like a JavaScript literal, with ballots and digests as transcripts show them. Collections nested
 * deeper than `depth` are abbreviated.
 */
export function valueText(value: unknown, depth = Infinity): string {
  if (typeof value === 'string') return HASH.test(value) ? withShortHashes(value) : quote(value);
  if (typeof value !== 'object' || value === null) return canonicalText(value);
  const inner = (item: unknown): string => valueText(item, depth - 1);
  const list = <Item>(items: readonly Item[], format: (item: Item) => string): string =>
    depth === 0 && items.length > 0 ? '…' : Array.from(items, format).join(', ');
  if (Array.isArray(value)) return `[${list(value, inner)}]`;
  if (value instanceof Set) return `Set {${list([...value], inner)}}`;
  if (value instanceof Map) return `Map {${list([...value], ([key, item]) => `${inner(key)} => ${inner(item)}`)}}`;
  const fields = Object.entries(value).sort(([a], [b]) => TAG_FIELDS.indexOf(b) - TAG_FIELDS.indexOf(a));
  return notationOf(value) ?? `{${list(fields, ([key, item]) => `${keyText(key)}: ${inner(item)}`)}}`;
}

/** Returns a protocol's own notation for the value, if there is one. */
export function notationOf(value: unknown): string | undefined {
  return isRecord(value) ? findInPresentations(({ formatter }) => formatter.notation?.(value)) : undefined;
}

/** Shortens the digests in a composite key, such as `0:1:<digest>`. */
export function withShortHashes(text: string): string {
  return text.replaceAll(/\w+/g, (word) => (HASH.test(word) ? word.slice(0, HASH_LENGTH_SHOWN) : word));
}

export function keyText(key: string): string {
  return BARE_KEY.test(key) && !HASH.test(key) ? key : valueText(key);
}

/** Uses single quotes where they save escapes. */
function quote(text: string): string {
  const json = JSON.stringify(text);
  return text.includes('"') && !text.includes("'") ? `'${json.slice(1, -1).replaceAll('\\"', '"')}'` : json;
}
