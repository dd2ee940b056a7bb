import { DateTime, Info, type TokenParser } from 'luxon';
import { UsageError } from '../support/usage-error.ts';

/** A time as it was written. */
export interface WrittenTime {
  /** Wall-clock time in ISO form. A date without a time stands for its last second. */
  readonly local: string;
  /** An IANA name or a fixed offset; null if the text names none. */
  readonly zone: string | null;
}

/** As in `2026-12-20T18:00+01:00[Europe/Berlin]`. */
const BRACKETED_ZONE = /\[([^\]]+)\]$/;
const ZONE_SUFFIX =
  /(?:(?<=:\d\d(?:\.\d+)?(?: ?[AP]M)?|\d )\s*(?<offset>Z|[+-]\d\d(?::?\d\d)?)|\s(?<name>[a-z_]+\/[\w/+-]+|(?:UTC|GMT)[+-][\d:]+|[a-z]{3,5}))$/i;
const CLOCK_SUFFIX = /(?:[T_]|,? (?:at )?)(\d{1,2}(?::\d\d){1,2}(?:\.\d+)?(?: ?[AP]M)?|\d{1,2} ?[AP]M)$/i;
const CLOCK_FORMATS = ['H:mm', 'H:mm:ss', 'h:mma', 'h:mm:ssa', 'ha'];
const NUMERIC_DATES = ['yyyy M d', 'd M yyyy', 'M d yyyy'];
const NAMED_DATES = ['d MMMM yyyy', 'MMMM d yyyy', 'd MMM yyyy', 'MMM d yyyy'].flatMap((date) => [
  date,
  `cccc ${date}`,
  `ccc ${date}`,
]);
/** The languages whose Moodle worksheets are understood. */
const LOCALES = ['en-US', 'de', 'fr', 'es'];
/** Abbreviations with one common meaning, and their offsets in hours. CST, IST and BST have several. */
const ABBREVIATIONS: Readonly<Record<string, readonly [string, number]>> = {
  EST: ['America/New_York', -5],
  EDT: ['America/New_York', -4],
  PST: ['America/Los_Angeles', -8],
  PDT: ['America/Los_Angeles', -7],
  CET: ['Europe/Berlin', 1],
  CEST: ['Europe/Berlin', 2],
  AOE: ['UTC-12', -12],
};

/** Parses a date with an optional time and zone. Throws a UsageError if it is invalid or ambiguous. */
export function parseTime(text: string): WrittenTime {
  const bracketed = BRACKETED_ZONE.exec(text)?.[1];
  const normalized = restoreColons(text.replace(BRACKETED_ZONE, '').replaceAll(/\s+/g, ' ').trim());
  const { offset, name } = ZONE_SUFFIX.exec(normalized)?.groups ?? {};
  const rest = normalized.replace(ZONE_SUFFIX, '').trim();
  const clock = CLOCK_SUFFIX.exec(rest)?.[1]?.replaceAll(/ |\.\d+/g, '') ?? '23:59:59';
  const date = rest.replace(CLOCK_SUFFIX, '').replaceAll(/(?: de |[ ,./-])+/g, ' ');
  const [day, otherDay] = new Set(readDays(date));
  const [time] = parseWithFormats(clock, CLOCK_FORMATS, 'en-US');
  if (day === undefined || !time || (/AM/i.test(clock) && time.hour >= 12))
    throw new UsageError(`\`${text}\` is not an existing date with a four-digit year.`);
  if (otherDay !== undefined) throw new UsageError(`\`${text}\` can mean ${day} or ${otherDay}.`);
  // ISO 8601 allows 24:00 for the end of a day.
  const local = `${day}T${clock.startsWith('24') ? '24:00:00' : time.toFormat('HH:mm:ss')}`;
  const zone = name ?? (offset && `UTC${offset.replace(/z/i, '').replace(/(\d\d)(\d\d)/, '$1:$2')}`);
  const written = { local, zone: zone === undefined ? null : parseZone(expandAbbreviation(zone, local)) };
  if (bracketed === undefined) return written;
  const region = parseZone(bracketed);
  const instant = toInstant(written, region);
  if (instant.offset !== instant.setZone(region).offset)
    throw new UsageError(`${zone} is not in effect in ${region} on ${day}.`);
  return { local, zone: region };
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

/** Like `parseTime`, but returns null for text that can't be read. */
export function tryParseTime(text: string): WrittenTime | null {
  try {
    return parseTime(text);
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

function readDays(date: string): readonly string[] {
  const formats = /\p{L}/u.test(date) ? NAMED_DATES : NUMERIC_DATES;
  for (const locale of LOCALES) {
    const days = parseWithFormats(date, formats, locale);
    if (days.length > 0) return days.map((day) => day.toFormat('yyyy-MM-dd'));
  }
  return [];
}

const parsers = new Map<string, TokenParser>();

function parseWithFormats(text: string, formats: readonly string[], locale: string): readonly DateTime[] {
  return formats
    .map((format) => {
      const parser = parsers.get(locale + format) ?? DateTime.buildFormatParser(format, { locale });
      parsers.set(locale + format, parser);
      return DateTime.fromFormatParser(text, parser, { locale, zone: 'UTC' });
    })
    .filter(({ isValid }) => isValid);
}

function expandAbbreviation(name: string, local: string): string {
  const known = ABBREVIATIONS[name.toUpperCase()];
  if (!known) return name;
  const [zone, hours] = known;
  if (DateTime.fromISO(local, { zone }).offset === hours * 60) return zone;
  throw new UsageError(`${name} is not in effect on ${local.slice(0, 10)}. Write ${zone}, or an offset.`);
}

/** Returns the name of an IANA zone or fixed offset. Throws a UsageError for anything else. */
export function parseZone(name: string): string {
  const zone = Info.normalizeZone(name.replace(/^GMT|^(?=[+-])/i, 'UTC'));
  const isKnown = zone.type === 'fixed' ? Math.abs(zone.offset(0)) <= 14 * 60 : name.includes('/') && zone.isValid;
  if (isKnown) return zone.name;
  throw new UsageError(
    `\`${name}\` is not a unique time zone. Write a name such as Europe/Berlin, or an offset such as -05:00.`,
  );
}

/** Places a time in its own zone, or else in the given one. In a repeated hour, returns the earlier instant. */
export function toInstant({ local, zone }: WrittenTime, defaultZone: string): DateTime {
  const time = DateTime.fromISO(local, { zone: zone ?? defaultZone, locale: 'en-US' });
  return DateTime.min(time, ...time.getPossibleOffsets());
}

/** Like `toInstant`, but throws a UsageError for a time that a clock change skips or repeats. */
export function toUniqueInstant(written: WrittenTime, defaultZone: string): DateTime {
  const time = toInstant(written, defaultZone);
  const isSkipped =
    time.toFormat('HHmm') !== DateTime.fromISO(written.local, { zone: 'UTC', locale: 'en-US' }).toFormat('HHmm');
  if (!isSkipped && time.getPossibleOffsets().length === 1) return time;
  throw new UsageError(
    `${written.local.replace('T', ' ')} ${isSkipped ? 'does not exist' : 'occurs twice'} in ${time.zoneName}, because the clocks change. Give an offset, or another time.`,
  );
}

/** Such as `2026-12-20T18:00:00+01:00`. */
export function toIso(time: DateTime): string {
  return time.toISO({ suppressMilliseconds: true }) ?? '';
}

/** Such as `Sunday 2026-12-20 18:00:00 Europe/Berlin (UTC+01:00)`. */
export function describeTime(iso: string, zone: string): string {
  const time = DateTime.fromISO(iso, { zone, locale: 'en-US' });
  return time.toFormat(`cccc yyyy-MM-dd HH:mm:ss ${time.isOffsetFixed ? "'UTC'ZZ" : "z ('UTC'ZZ)"}`);
}
