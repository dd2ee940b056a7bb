import { nullIfInvalid, UsageError } from '../../../base/usage-error.ts';
import type { RosterCell } from '../marking/holds.ts';
import { readDays } from './calendar-dates.ts';
import { inZone, possibleInstants, toInstant, type WrittenTime } from './instants.ts';
import { parseZoneAt } from './zone-abbreviations.ts';
import { parseZone } from './zones.ts';

/* Reads times as instructors and course systems write them. */

/** As in `2026-12-20T18:00+01:00[Europe/Berlin]`. */
const BRACKETED_ZONE = /\[([^\]]+)\]$/;
const ZONE_SUFFIX =
  /(?:(?<=:\d\d(?:\.\d+)?(?: ?[AP]M)?|\d )\s*(?<offset>Z|[+-]\d\d(?::?\d\d)?)|\s(?<name>[a-z_]+\/[\w/+-]+|(?:UTC|GMT)[+-][\d:]+|(?![AP]M$)[a-z]{2,5}))$/i;
const CLOCK_SUFFIX = /(?:[T_]|,? (?:at )?)(\d{1,2}(?::\d\d){1,2}(?:\.\d+)?(?: ?[AP]M)?|\d{1,2} ?[AP]M)$/i;
const CLOCK = /^(\d\d?)(?::([0-5]\d))?(?::([0-5]\d))?([AP]M)?$/;

/**
 * Parses a date with an optional time and zone. Throws a UsageError if it is invalid or ambiguous. An abbreviation such
 * as CST is accepted if `localZone`, an IANA name or an offset, is called that at that time.
 */
export function parseTime(text: string, localZone?: string): WrittenTime {
  const bracketed = BRACKETED_ZONE.exec(text)?.[1];
  const normalized = restoreColons(
    text
      .replace(BRACKETED_ZONE, '')
      .replaceAll(/\s+/g, ' ')
      .replace(/(?<=\d ?[ap])\. ?m\b\.?/i, 'm')
      .trim(),
  );
  const { offset, name } = ZONE_SUFFIX.exec(normalized)?.groups ?? {};
  const rest = normalized.replace(ZONE_SUFFIX, '').trim();
  const clock = CLOCK_SUFFIX.exec(rest)?.[1]?.replaceAll(/ |\.\d+/g, '') ?? '23:59:59';
  const date = rest.replace(CLOCK_SUFFIX, '').replaceAll(/(?: de |[ ,./-])+/g, ' ');
  const [day, otherDay] = new Set(readDays(date).map(String));
  const time = readClock(clock);
  if (day === undefined || time === undefined)
    throw new UsageError(`\`${text}\` is not an existing date with a four-digit year.`);
  if (otherDay !== undefined) throw new UsageError(`\`${text}\` can mean ${day} or ${otherDay}.`);
  const local = `${day}T${time}`;
  const zone = name ?? (offset && `UTC${offset.replace(/z/i, '').replace(/(\d\d)(\d\d)/, '$1:$2')}`);
  const written = { local, zone: zone === undefined ? null : parseZoneAt(zone, local, localZone) };
  if (bracketed === undefined) return written;
  const region = parseZone(bracketed);
  const instant = toInstant(written, region);
  if (instant.offset !== inZone(instant, region).offset)
    throw new UsageError(`${zone} is not in effect in ${region} on ${day}.`);
  // In a repeated hour, only the offset tells which time is meant.
  return written.zone !== null && possibleInstants(local, region).length > 1 ? written : { local, zone: region };
}

/** File names have no colons: `2026-12-20-18-00-00`, `Dec 20, 2026 1159 PM`. */
function restoreColons(text: string): string {
  return text
    .replace(
      /(?<=^\d{4}-\d\d-\d\d)[-T _](\d\d)[-_](\d\d)(?:[-_](\d\d))?/,
      (_, h: string, m: string, s: string = '00') => ` ${h}:${m}:${s}`,
    )
    .replace(/(?<=\d{4} \d{1,2})_?(?=\d\d [AP]M$)/, ':');
}

/** Returns a time of day as `HH:mm:ss`, or undefined if there is no such time. */
function readClock(clock: string): string | undefined {
  const [, hours, minutes = '00', seconds = '00', half] = CLOCK.exec(clock.toUpperCase()) ?? [];
  if (hours === undefined) return undefined;
  const hour = Number(hours);
  // ISO 8601 allows 24:00 for the end of a day.
  if (hour === 24 && minutes === '00' && seconds === '00') return '24:00:00';
  if (hour > (half === 'AM' ? 12 : 23)) return undefined;
  const hourOfDay = half === undefined ? hour : (hour % 12) + (half === 'PM' ? 12 : 0);
  return `${String(hourOfDay).padStart(2, '0')}:${minutes}:${seconds}`;
}

/** Like `parseTime`, but returns null for text that can't be read. */
export function tryParseTime(text: string, localZone?: string): WrittenTime | null {
  return nullIfInvalid(() => parseTime(text, localZone));
}

/**
 * Orders written times by their instants, after those that are missing or can't be read. A time without a zone is in
 * `zone`, or else in the other time's.
 */
export function compareTimes(a: string | null, b: string | null, zone?: string): number {
  // Parsing is slow, and most students have one attempt or one time.
  if (a === b) return 0;
  const [first, second] = [tryParseTime(a ?? '', zone), tryParseTime(b ?? '', zone)];
  if (!first || !second) return Number(first !== null) - Number(second !== null);
  const defaultZone = zone ?? first.zone ?? second.zone ?? 'UTC';
  return Temporal.ZonedDateTime.compare(toInstant(first, defaultZone), toInstant(second, defaultZone));
}

/* Recognizes text that may be a date or an extension, in any language. It errs on the side of finding one. */

const LIKE_EXTENSION =
  /exten|\bext\b|late.?pass|new.?date|slip|deadline|\bdue\b|days|extra.?(?:time|hours)|grace|accommodation|verläng|frist|prolong|prórroga/i;
const LIKE_DURATION = /^\+? ?\d{1,3} ?(?:w|weeks?|d|days?|h|hours?|tage?n?|jours?|días?)$/i;
const LIKE_DATE = [
  // 2026-12-22, 2026年12月22日
  /(?<!\p{Nd})\p{Nd}{4}\P{Nd}{1,2}\p{Nd}{1,2}\P{Nd}{1,2}\p{Nd}{1,2}(?!\p{Nd})/u,
  // 22/12/26, 22.12.2026, 22.12.
  /(?<![\d.,])\d{1,2}([./-])\d{1,2}(?:\1\d{2,4}|\.)(?!\d)/,
  // 22 de dezembro de 2026, December 22, 2026
  /(?<!\p{Nd})\p{Nd}{1,2}\P{Nd}{1,24}(?:20|25|14|۱۴|٢٠)\p{Nd}{2}(?!\p{Nd})/u,
  // Dec 22, 22 Dec
  /\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.? \d{1,2}(?:st|nd|rd|th)?\b|\b\d{1,2}(?:st|nd|rd|th)? (?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)/i,
];

export function looksLikeDate(text: string): boolean {
  return LIKE_DATE.some((pattern) => pattern.test(text));
}

/** Whether a cell of an unknown column may give a student more time without naming a date. */
export function looksLikeExtension({ heading, text }: RosterCell): boolean {
  if (/^(?:[0.,:]+|no|none|false)$/i.test(text)) return false;
  return LIKE_EXTENSION.test(heading) || LIKE_EXTENSION.test(text) || LIKE_DURATION.test(text);
}
