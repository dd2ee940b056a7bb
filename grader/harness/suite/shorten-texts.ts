import { isRecord } from '../kernel/plain.ts';

/** A longer text can only come from a huge value of the submission. Its start and end are kept. */
const TEXT_LENGTH_MAX = 2000;
const KEPT_AT_START = 200;
const KEPT_AT_END = 60;

/** These fields hold the data of a run, which is replayed rather than printed. */
const DATA_FIELDS = new Set(['trace', 'playable']);

/** Returns a copy of a report in which each huge text is summarized. */
export function shortenTexts<Report>(report: Report): Report {
  return shorten(report) as Report;
}

function shorten(value: unknown): unknown {
  if (typeof value === 'string') return shortenText(value);
  if (Array.isArray(value)) return value.map(shorten);
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, item]) => [field, DATA_FIELDS.has(field) ? item : shorten(item)]),
  );
}

function shortenText(text: string): string {
  if (text.length <= TEXT_LENGTH_MAX) return text;
  const omitted = (text.length - KEPT_AT_START - KEPT_AT_END).toLocaleString('en-US');
  return `${text.slice(0, KEPT_AT_START)}… (${omitted} characters omitted) …${text.slice(-KEPT_AT_END)}`;
}
