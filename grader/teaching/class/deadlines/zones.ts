import { UsageError } from '../../../base/usage-error.ts';

/*
 * The names of time zones. Class settings store an IANA name as it was written, or a fixed offset such as `UTC`,
 * `UTC-12` or `UTC+5:30`. `timeZoneIdOf` translates both for `Temporal`.
 */

const FIXED_OFFSET = /^(?:UTC|GMT|(?=[+-]))(?:([+-])(\d\d?)(?::(\d\d))?)?$/i;
const MAX_OFFSET_MINUTES = 14 * 60;
/** The zones to suggest for the informal names of North America. */
const SUGGESTED_ZONES: Readonly<Record<string, string>> = {
  ET: 'America/New_York',
  CT: 'America/Chicago',
  MT: 'America/Denver',
  PT: 'America/Los_Angeles',
};
/** Former IANA names that `Intl` accepts and `Temporal` doesn't. */
const FORMER_NAMES: ReadonlyMap<string, string> = new Map([
  ['us/pacific-new', 'America/Los_Angeles'],
  ['canada/east-saskatchewan', 'America/Regina'],
]);

/** Returns the name of an IANA zone or fixed offset. Throws a UsageError for anything else. */
export function parseZone(name: string): string {
  const minutes = fixedOffsetOf(name);
  if (minutes === undefined) {
    if (isRegion(name)) return name;
  } else if (/:[6-9]\d$/.test(name)) {
    throw new UsageError(`\`${name}\` has more than 59 minutes. Write an offset such as +05:30.`);
  } else if (Math.abs(minutes) <= MAX_OFFSET_MINUTES) {
    return nameOfOffset(minutes);
  }
  throw unknownZone(name);
}

/** The machine's IANA zone, or its current offset if `TZ` names none. */
export function machineZone(): string {
  const name = Temporal.Now.timeZoneId();
  // Only `Date` has the right offset for a POSIX value such as `JST-9` or `GMT+2`.
  return isRegion(name) ? name : nameOfOffset(-new Date().getTimezoneOffset());
}

/** Whether this is an IANA name with a slash. One without, such as `EST`, is treated as an abbreviation. */
function isRegion(name: string): boolean {
  return name.includes('/') && findTimeZoneId(name) !== null;
}

export function isFixedOffset(zone: string): boolean {
  return FIXED_OFFSET.test(zone);
}

/** Returns the minutes east of UTC, or undefined if the zone is not a fixed offset. */
function fixedOffsetOf(zone: string): number | undefined {
  const [match, sign, hours = 0, minutes = 0] = FIXED_OFFSET.exec(zone) ?? [];
  return match === undefined ? undefined : (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes));
}

/** Such as `UTC`, `UTC-12` or `UTC+5:30`. */
export function nameOfOffset(minutes: number): string {
  return minutes === 0 ? 'UTC' : `UTC${idOfOffset(minutes).replaceAll(/(?<=[+-])0|:00$/g, '')}`;
}

/** Returns `Temporal`'s identifier for a zone. Throws a UsageError if it has none. */
export function timeZoneIdOf(zone: string): string {
  const id = findTimeZoneId(zone);
  if (id === null) throw unknownZone(zone);
  return id;
}

const timeZoneIds = new Map<string, string | null>();

/** Like `timeZoneIdOf`, but returns null for an unknown zone. */
export function findTimeZoneId(zone: string): string | null {
  return timeZoneIds.getOrInsertComputed(zone, () => {
    const minutes = fixedOffsetOf(zone);
    const id = minutes === undefined ? (FORMER_NAMES.get(zone.toLowerCase()) ?? zone) : idOfOffset(minutes);
    try {
      // Unlike other methods, the constructor doesn't accept a whole ISO time as a zone.
      return new Temporal.ZonedDateTime(0n, id).timeZoneId;
    } catch (error) {
      if (error instanceof RangeError) return null;
      throw error;
    }
  });
}

/** Such as `UTC`, `-12:00` or `+05:30`. */
function idOfOffset(minutes: number): string {
  if (minutes === 0) return 'UTC';
  const parts = [Math.trunc(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  return (minutes < 0 ? '-' : '+') + parts.map((part) => String(part).padStart(2, '0')).join(':');
}

function unknownZone(name: string): UsageError {
  const example = SUGGESTED_ZONES[name.toUpperCase()] ?? 'Europe/Berlin';
  return new UsageError(
    `\`${name}\` is not a unique time zone. Write a name such as ${example}, or an offset such as -05:00.`,
  );
}
