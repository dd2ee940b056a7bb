import { canonicalText, isRecord, sortedCopy } from '../kernel/plain.ts';
import { abridgedString, short } from '../kernel/abridged-text.ts';
import type { Message } from '../node/node.ts';
import type { Signed } from '../node/signing.ts';
import { findInPresentations } from './registry.ts';

// The notation of values in reports. An author's check quotes its values as JSON or `canonicalText` instead, and
// `explain/transcript/quoted-values.ts` converts those.

/** A digest or signature. A number's digits alone are not taken for one. */
const HASH = /^(?=.*[a-f])[0-9a-f]{16}$/;
/** Transcripts show as many characters of a digest. */
const HASH_LENGTH_SHOWN = 6;
const BARE_KEY = /^(?:[A-Za-z_$][\w$]*|\d+)$/;
/** These fields say what a message or command is, so they come first. */
const TAG_FIELDS = ['type', 'op'];
const SIGNATURE_FIELDS = ['signer', 'signature'];

/** How many levels of nesting are shown, how many items of a collection, and how many fields of an object. */
interface Detail {
  readonly depth: number;
  readonly items: number;
  readonly fields: number;
  /** Whether fields are in alphabetical order, rather than in the object's own. */
  readonly isSorted?: boolean;
  /** Returns a shorter form of a value, if it has one. */
  readonly abbreviate?: ((value: unknown) => string | undefined) | undefined;
}

export type SignedMessage = Signed<Message> & Readonly<Record<string, unknown>>;

const MOST_DETAILED_FIRST: readonly Detail[] = [
  { depth: 6, items: 8, fields: 12 },
  { depth: 4, items: 2, fields: 12 },
  { depth: 3, items: 1, fields: 12 },
  { depth: 2, items: 1, fields: 12 },
  { depth: 1, items: 1, fields: 12 },
];
const INLINE_LENGTH_MAX = 80;

/**
 * Formats plain data like a JavaScript literal, with ballots, commands, signed messages and digests as transcripts show
 * them. Collections nested deeper than `depth` are abbreviated.
 */
export function valueText(value: unknown, depth = Infinity, abbreviate?: Detail['abbreviate']): string {
  return format(value, { depth, items: Infinity, fields: Infinity, abbreviate });
}

/** Like `valueText`, but a long string is abridged. Reports quote a check's values in this form. */
export function abridgedValue(value: unknown, abbreviate?: Detail['abbreviate']): string {
  return valueText(value, Infinity, (part) =>
    typeof part === 'string' ? abridgedString(part, valueText) : abbreviate?.(part),
  );
}

/** Like `abridgedValue`, with fields and members sorted, so that two values can be compared by eye. */
export function sortedValueText(value: unknown): string {
  return abridgedValue(sortedCopy(value));
}

/** Like `valueText`, in as much detail as fits in `lengthMax`. An object's own fields are shown even if they don't. */
export function fittedText(value: unknown, lengthMax: number, abbreviate?: Detail['abbreviate']): string {
  return fit(value, lengthMax, { abbreviate });
}

function fit(value: unknown, lengthMax: number, options: Pick<Detail, 'abbreviate' | 'isSorted'>): string {
  let text = '';
  for (const detail of MOST_DETAILED_FIRST) {
    text = format(value, { ...detail, ...options });
    if (text.length <= lengthMax) break;
  }
  return text;
}

/** Formats a value for a sentence or a cell, where a name such as `S1` or `leader` needs no quotes. */
export function inlineValue(value: unknown): string {
  return inline(value, false);
}

/** Like `inlineValue`, with sorted fields, for texts by which two solutions' runs are compared. */
export function comparableValue(value: unknown): string {
  return inline(value, true);
}

function inline(value: unknown, isSorted: boolean): string {
  if (typeof value !== 'object') return isHash(value) ? withShortHashes(value) : short(value);
  return clip(fit(value, INLINE_LENGTH_MAX, { isSorted }), INLINE_LENGTH_MAX);
}

/** Shortens a text to at most `lengthMax` characters, including the ellipsis. */
export function clip(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text;
}

function format(value: unknown, detail: Detail): string {
  const abbreviated = detail.abbreviate?.(value);
  if (abbreviated !== undefined) return abbreviated;
  if (typeof value === 'string') return HASH.test(value) ? withShortHashes(value) : quote(value);
  if (typeof value !== 'object' || value === null) return canonicalText(value);
  const inner = (item: unknown): string => format(item, { ...detail, depth: detail.depth - 1 });
  const list = <Item>(items: readonly Item[], formatItem: (item: Item) => string, count = detail.items): string => {
    if (detail.depth === 0 && items.length > 0) return '…';
    const rest = items.length > count ? [`… ${items.length - count} more`] : [];
    return [...Array.from(items.slice(0, count), formatItem), ...rest].join(', ');
  };
  if (Array.isArray(value)) return `[${list(value, inner)}]`;
  if (value instanceof Set) return `Set {${list([...value], inner)}}`;
  if (value instanceof Map) return `Map {${list([...value], ([key, item]) => `${inner(key)} => ${inner(item)}`)}}`;
  // A message is too long to stand for `{…}`.
  const notation = detail.depth === 0 && isSigned(value) ? undefined : notationOf(value);
  if (notation !== undefined) return notation;
  const signer = isSigned(value) && isHash(value.signature) ? value.signer : undefined;
  const fields = fieldsOf(value, detail).filter(([key]) => signer === undefined || !SIGNATURE_FIELDS.includes(key));
  const literal = `{${list(fields, ([key, item]) => `${keyText(key)}: ${inner(item)}`, detail.fields)}}`;
  return signer === undefined || detail.depth === 0 ? literal : `${literal} by ${signer}`;
}

function fieldsOf(value: object, { isSorted }: Detail): readonly (readonly [string, unknown])[] {
  // An object lists its numeric keys in ascending order, however it was built.
  const ordered = isSorted ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  return Object.entries(ordered).sort(([a], [b]) => TAG_FIELDS.indexOf(b) - TAG_FIELDS.indexOf(a));
}

export function isHash(value: unknown): value is string {
  return typeof value === 'string' && HASH.test(value);
}

/** Whether the value has the shape of a signed message. Its signature may be invalid. */
export function isSigned(value: unknown): value is SignedMessage {
  return isRecord(value) && ['type', ...SIGNATURE_FIELDS].every((field) => typeof value[field] === 'string');
}

/** Whether a signed message has no fields but its type and these, so that a notation for them hides nothing. */
export function isSignedWithOnly(value: unknown, fields: readonly string[]): boolean {
  const allowed = ['type', ...SIGNATURE_FIELDS, ...fields];
  return isSigned(value) && Object.keys(value).every((field) => allowed.includes(field));
}

/** Returns a protocol's own notation for the value, if there is one. */
export function notationOf(value: unknown): string | undefined {
  return isRecord(value) ? findInPresentations(({ adapter }) => adapter.notation?.(value)) : undefined;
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
