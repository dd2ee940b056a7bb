/** Formats data of unknown shape, with its fields in the order in which the learner wrote them. */
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { Message } from '../../../harness/node/node.ts';
import { describeOperation } from '../../../harness/transcript/narrate-kv.ts';

const VALUE_LENGTH_MAX = 70;
const MESSAGE_LENGTH_MAX = 130;
const STRING_LENGTH_MAX = 24;
/** How much of a longer string is shown. */
const STRING_START_LENGTH = 8;

/** How many levels of nesting are shown, how many items of a collection, and how many fields of an object. */
interface Detail {
  readonly depth: number;
  readonly items: number;
  readonly fields: number;
}

const LEAST_DETAIL: Detail = { depth: 1, items: 1, fields: 3 };
const MOST_DETAILED_FIRST: readonly Detail[] = [
  { depth: 6, items: 8, fields: 12 },
  { depth: 4, items: 2, fields: 8 },
  { depth: 3, items: 1, fields: 8 },
  { depth: 2, items: 1, fields: 8 },
  { depth: 1, items: 1, fields: 8 },
];

/** Formats a value in as much detail as fits in `lengthMax`. */
export function formatValue(value: unknown, lengthMax = VALUE_LENGTH_MAX): string {
  return fit((detail) => format(value, detail), lengthMax) ?? format(value, LEAST_DETAIL);
}

/** Formats a message as `Vote(term: 2, lastIndex: 5)`. Every top-level field is shown. */
export function formatMessage({ type, ...fields }: Message): string {
  const formatWith = (detail: Detail): string =>
    `${type}(${Object.entries(fields)
      .map((field) => formatField(field, detail))
      .join(', ')})`;
  return fit(formatWith, MESSAGE_LENGTH_MAX) ?? formatWith({ ...LEAST_DETAIL, depth: 0 });
}

export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

function fit(formatWith: (detail: Detail) => string, lengthMax: number): string | undefined {
  for (const detail of MOST_DETAILED_FIRST) {
    const text = formatWith(detail);
    if (text.length <= lengthMax) return text;
  }
  return undefined;
}

function format(value: unknown, detail: Detail): string {
  if (typeof value === 'string') return formatString(value);
  if (typeof value === 'bigint') return `${value}n`;
  // A random deadline has a dozen decimals.
  if (typeof value === 'number' && Math.abs(value) > 1) return String(Number(value.toFixed(2)));
  if (typeof value !== 'object' || value === null) return String(value);
  const inner = { ...detail, depth: detail.depth - 1 };
  const list = <Item>(items: readonly Item[], formatItem: (item: Item) => string): string =>
    detail.depth === 0 && items.length > 0 ? countOf(items.length, 'item') : listFirst(items, detail.items, formatItem);
  if (Array.isArray(value)) return `[${list(value, (item) => format(item, inner))}]`;
  if (value instanceof Set) return `Set{${list([...value], (item) => format(item, inner))}}`;
  if (value instanceof Map)
    return `Map{${list([...value], ([key, item]) => `${format(key, inner)} => ${format(item, inner)}`)}}`;
  const fields = Object.entries(value);
  if (detail.depth === 0 && fields.length > 0) return '{…}';
  return formatRequest(value) ?? `{${listFirst(fields, detail.fields, (field) => formatField(field, inner))}}`;
}

function listFirst<Item>(items: readonly Item[], count: number, formatItem: (item: Item) => string): string {
  const rest = items.length > count ? [`… ${items.length - count} more`] : [];
  return [...Array.from(items.slice(0, count), formatItem), ...rest].join(', ');
}

function formatField([name, value]: readonly [string, unknown], detail: Detail): string {
  return `${formatKey(name)}: ${format(value, detail)}`;
}

export function formatKey(name: string): string {
  return /^\d{1,16}$/.test(name) ? name : formatString(name);
}

/** Omits the quotes only around a word that can't be mistaken for another value. */
function formatString(text: string): string {
  if (text.length > STRING_LENGTH_MAX && !/^[a-z]{1,40}$/i.test(text))
    return JSON.stringify(`${text.slice(0, STRING_START_LENGTH)}…`);
  const isWord = /^[a-z_][\w-]*$/i.test(text) && !/^(?:true|false|null|undefined|NaN|Infinity)$/.test(text);
  return isWord ? text : JSON.stringify(text);
}

const REQUEST_FIELDS: Readonly<Record<string, string>> = {
  read: 'clientId key seq type',
  write: 'clientId key seq type value',
  cas: 'clientId from key seq to type',
};

/** Returns undefined unless the value has exactly the fields of a client's request. */
function formatRequest(value: unknown): string | undefined {
  if (!isRecord(value) || typeof value['type'] !== 'string') return undefined;
  if (Object.keys(value).sort().join(' ') !== REQUEST_FIELDS[value['type']]) return undefined;
  const shorten = (item: unknown): unknown =>
    typeof item === 'string' && item.length > STRING_LENGTH_MAX ? `${item.slice(0, STRING_START_LENGTH)}…` : item;
  return describeOperation(Object.fromEntries(Object.entries(value).map(([name, item]) => [name, shorten(item)])));
}
