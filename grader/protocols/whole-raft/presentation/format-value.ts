/** Formats data of unknown shape, with padded strings, deadlines and clients' requests abbreviated. */
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { Message } from '../../../harness/node/node.ts';
import { fittedText, keyText, valueText } from '../../../harness/protocol/value-text.ts';
import { describeOperation } from '../../../explain/transcript/describe-kv.ts';

const VALUE_LENGTH_MAX = 70;
const MESSAGE_LENGTH_MAX = 130;
const STRING_LENGTH_MAX = 24;
/** How much of a longer string is shown. */
const STRING_START_LENGTH = 8;

/** Formats a value in as much detail as fits in `lengthMax`. */
export function formatValue(value: unknown, lengthMax = VALUE_LENGTH_MAX): string {
  return fittedText(value, lengthMax, abbreviate);
}

/** Formats a message as `Vote(term: 2, lastIndex: 5)`. */
export function formatMessage({ type, ...fields }: Message): string {
  return `${type}(${formatValue(fields, MESSAGE_LENGTH_MAX - type.length).replace(/^\{(.*)\}$/, '$1')})`;
}

export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

export function formatKey(name: string): string {
  return abbreviate(name) ?? keyText(name);
}

function abbreviate(value: unknown): string | undefined {
  if (typeof value === 'string' && value.length > STRING_LENGTH_MAX && !/^[a-z]{1,40}$/i.test(value))
    return valueText(`${value.slice(0, STRING_START_LENGTH)}…`);
  // A random deadline has a dozen decimals.
  if (typeof value === 'number' && Math.abs(value) > 1) return String(Number(value.toFixed(2)));
  return formatRequest(value);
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
