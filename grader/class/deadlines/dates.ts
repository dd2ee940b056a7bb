import { DateTime, Info, type TokenParser, type Zone } from 'luxon';
import { getOrCreate } from '../../harness/kernel/get-or-create.ts';
import { nullIfInvalid, UsageError } from '../../support/usage-error.ts';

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
  /(?:(?<=:\d\d(?:\.\d+)?(?: ?[AP]M)?|\d )\s*(?<offset>Z|[+-]\d\d(?::?\d\d)?)|\s(?<name>[a-z_]+\/[\w/+-]+|(?:UTC|GMT)[+-][\d:]+|(?![AP]M$)[a-z]{2,5}))$/i;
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
const AMERICAS = /^(?:America|US|Canada|Mexico)\//i;
/**
 * What zones call themselves: a pattern for their names, their standard offset in hours, and the abbreviations for
 * standard and summer time. `Intl` lacks many of these, and its names vary with the version of Node.js.
 */
const LOCAL_NAMES: readonly (readonly [zones: RegExp, hours: number, standard: string, summer?: string])[] = [
  [/Honolulu|Hawaii|Adak/i, -10, 'HST', 'HDT'],
  [AMERICAS, -9, 'AKST', 'AKDT'],
  [AMERICAS, -7, 'MST', 'MDT'],
  [AMERICAS, -6, 'CST', 'CDT'],
  [/Havana/i, -5, 'CST', 'CDT'],
  [/Halifax|Moncton|Glace_Bay|Goose_Bay|Atlantic|Puerto_Rico|Santo_Domingo|Barbados|Port_of_Spain/i, -4, 'AST', 'ADT'],
  [AMERICAS, -3.5, 'NST', 'NDT'],
  [/London|Belfast|Jersey|Guernsey|Isle_of_Man/i, 0, 'GMT', 'BST'],
  [/Dublin/i, 0, 'GMT', 'IST'],
  [/Lisbon|Canary|Madeira|Faeroe|Faroe/i, 0, 'WET', 'WEST'],
  [/^Africa\//i, 1, 'WAT'],
  [/^Europe\/|Cairo|Tripoli|Beirut|Nicosia/i, 2, 'EET', 'EEST'],
  [/Jerusalem|Tel_Aviv/i, 2, 'IST', 'IDT'],
  [/Johannesburg|Maseru|Mbabane/i, 2, 'SAST'],
  [/^Africa\//i, 2, 'CAT'],
  [/^Africa\//i, 3, 'EAT'],
  [/Moscow|Kirov|Volgograd/i, 3, 'MSK'],
  [/Karachi/i, 5, 'PKT'],
  [/Kolkata|Calcutta/i, 5.5, 'IST'],
  [/Jakarta|Pontianak/i, 7, 'WIB'],
  [/Makassar/i, 8, 'WITA'],
  [/Shanghai|Chongqing|Taipei|Macau/i, 8, 'CST'],
  [/Hong_Kong/i, 8, 'HKT'],
  [/Singapore/i, 8, 'SGT'],
  [/^Australia\//i, 8, 'AWST'],
  [/Jayapura/i, 9, 'WIT'],
  [/Tokyo/i, 9, 'JST'],
  [/Seoul|Pyongyang/i, 9, 'KST'],
  [/^Australia\//i, 9.5, 'ACST', 'ACDT'],
  [/^Australia\//i, 10, 'AEST', 'AEDT'],
  [/Auckland/i, 12, 'NZST', 'NZDT'],
];
/** The zones to suggest for the informal names of North America. */
const SUGGESTED_ZONES: Readonly<Record<string, string>> = {
  ET: 'America/New_York',
  CT: 'America/Chicago',
  MT: 'America/Denver',
  PT: 'America/Los_Angeles',
};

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
  const [day, otherDay] = new Set(readDays(date));
  const time = parseWithFormats(clock, CLOCK_FORMATS, 'en-US').find(({ isValid }) => isValid);
  if (day === undefined || !time || (/AM/i.test(clock) && time.hour >= 12))
    throw new UsageError(`\`${text}\` is not an existing date with a four-digit year.`);
  if (otherDay !== undefined) throw new UsageError(`\`${text}\` can mean ${day} or ${otherDay}.`);
  // ISO 8601 allows 24:00 for the end of a day.
  const local = `${day}T${clock.startsWith('24') ? '24:00:00' : time.toFormat('HH:mm:ss')}`;
  const zone = name ?? (offset && `UTC${offset.replace(/z/i, '').replace(/(\d\d)(\d\d)/, '$1:$2')}`);
  const written = {
    local,
    zone:
      zone === undefined
        ? null
        : (matchLocalName(zone, local, localZone) ?? parseZone(expandAbbreviation(zone, local))),
  };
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
export function tryParseTime(text: string, localZone?: string): WrittenTime | null {
  return nullIfInvalid(() => parseTime(text, localZone));
}

/** Returns every reading of a date. Throws a UsageError if only its weekday is wrong. */
function readDays(date: string): readonly string[] {
  const formats = /\p{L}/u.test(date) ? NAMED_DATES : NUMERIC_DATES;
  let hasWrongWeekday = false;
  for (const locale of LOCALES) {
    const readings = parseWithFormats(date, formats, locale);
    const days = readings.filter(({ isValid }) => isValid);
    if (days.length > 0) return days.map((day) => day.toFormat('yyyy-MM-dd'));
    hasWrongWeekday ||= readings.some(({ invalidReason }) => invalidReason === 'mismatched weekday');
  }
  const [weekday, ...rest] = date.split(' ');
  const [day] = hasWrongWeekday ? readDays(rest.join(' ')) : [];
  if (day === undefined) return [];
  const actual = DateTime.fromISO(day, { zone: 'UTC', locale: 'en-US' }).toFormat('cccc');
  throw new UsageError(`${day} is a ${actual}, not \`${weekday}\`. Correct the date, or leave out the weekday.`);
}

const parsers = new Map<string, TokenParser>();

function parseWithFormats(text: string, formats: readonly string[], locale: string): readonly DateTime[] {
  return formats.map((format) => {
    const parser = getOrCreate(parsers, locale + format, () => DateTime.buildFormatParser(format, { locale }));
    return DateTime.fromFormatParser(text, parser, { locale, zone: 'UTC' });
  });
}

/**
 * Returns `localZone` if it is called `name` at that time, or in a repeated hour the offset that `name` selects. A
 * fixed offset has the names of all zones with that offset.
 */
function matchLocalName(name: string, local: string, localZone: string | undefined): string | undefined {
  if (localZone === undefined || name.toUpperCase() === 'GMT') return undefined;
  const zone = normalizeZone(localZone);
  const time = DateTime.fromISO(local, { zone });
  if (!time.isValid) return undefined;
  const standardOffset = Math.min(time.set({ month: 1 }).offset, time.set({ month: 7 }).offset);
  const offsets = LOCAL_NAMES.filter(
    ([zones, hours]) => time.isOffsetFixed || (zones.test(zone.name) && hours * 60 === standardOffset),
  ).flatMap(([, hours, ...names]) => names.flatMap((one, i) => (one === name.toUpperCase() ? (hours + i) * 60 : [])));
  const readings = time.getPossibleOffsets();
  const match = readings.find(({ offset }) => offsets.includes(offset));
  return match && (readings.length === 1 ? zone.name : parseZone(match.toFormat('ZZ')));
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
  const zone = normalizeZone(name);
  if (zone.type === 'fixed' && /:[6-9]\d$/.test(name))
    throw new UsageError(`\`${name}\` has more than 59 minutes. Write an offset such as +05:30.`);
  const isKnown = zone.type === 'fixed' ? Math.abs(zone.offset(0)) <= 14 * 60 : name.includes('/') && zone.isValid;
  if (isKnown) return zone.name;
  const example = SUGGESTED_ZONES[name.toUpperCase()] ?? 'Europe/Berlin';
  throw new UsageError(
    `\`${name}\` is not a unique time zone. Write a name such as ${example}, or an offset such as -05:00.`,
  );
}

function normalizeZone(name: string): Zone {
  return Info.normalizeZone(name.replace(/^GMT|^(?=[+-])/i, 'UTC'));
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
  return toInstant(first, defaultZone).toMillis() - toInstant(second, defaultZone).toMillis();
}
