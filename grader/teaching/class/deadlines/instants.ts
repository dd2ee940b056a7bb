import { UsageError } from '../../../base/usage-error.ts';
import { englishName } from './calendar-dates.ts';
import { isFixedOffset, timeZoneIdOf } from './zones.ts';

/* Places wall-clock times in their zones, counts days across clock changes, and prints the results. */

/** A time as it was written. */
export interface WrittenTime {
  /** Wall-clock time in ISO form, which may be 24:00:00. A date without a time stands for its last second. */
  readonly local: string;
  /** An IANA name or a fixed offset; null if the text names none. */
  readonly zone: string | null;
}

/** `Temporal` rejects 24:00, which ISO 8601 allows for the end of a day. */
function wallClockOf(local: string): Temporal.PlainDateTime {
  return local.endsWith('T24:00:00')
    ? Temporal.PlainDateTime.from(local.slice(0, 10)).add({ days: 1 })
    : Temporal.PlainDateTime.from(local);
}

/**
 * Places a time in its own zone, or else in the given one. In a repeated hour, returns the earlier instant. A time in a
 * skipped hour moves forward with the clocks.
 */
export function toInstant({ local, zone }: WrittenTime, defaultZone: string): Temporal.ZonedDateTime {
  return wallClockOf(local).toZonedDateTime(timeZoneIdOf(zone ?? defaultZone));
}

/** Like `toInstant`, but returns both instants in a repeated hour. */
export function possibleInstants(local: string, zone: string): readonly Temporal.ZonedDateTime[] {
  const first = toInstant({ local, zone }, zone);
  const last = wallClockOf(local).toZonedDateTime(first.timeZoneId, { disambiguation: 'later' });
  return first.equals(last) ? [first] : [first, last];
}

/** Like `toInstant`, but throws a UsageError for a time that a clock change skips or repeats. */
export function toUniqueInstant({ local, zone }: WrittenTime, defaultZone: string): Temporal.ZonedDateTime {
  const [time, repeated] = possibleInstants(local, zone ?? defaultZone);
  if (!repeated && time?.toPlainDateTime().equals(wallClockOf(local))) return time;
  throw new UsageError(
    `${local.replace('T', ' ')} ${repeated ? 'occurs twice' : 'does not exist'} in ${zone ?? defaultZone}, because the clocks change. Give an offset, or another time.`,
  );
}

/** Returns an instant, or an ISO time with an offset, as the clocks of `zone` show it. */
export function inZone(time: Temporal.ZonedDateTime | string, zone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.from(time).toZonedDateTimeISO(timeZoneIdOf(zone));
}

/** Returns the same wall-clock time on a later day. Unlike `add`, it keeps the offset in a repeated hour. */
export function addDays(time: Temporal.ZonedDateTime, days: number): Temporal.ZonedDateTime {
  const { year, month, day } = time.toPlainDate().add({ days });
  return time.with({ year, month, day }, { offset: 'prefer' });
}

/** Counts the calendar days that have begun between two times in one zone. */
export function countStartedDays(start: Temporal.ZonedDateTime, end: Temporal.ZonedDateTime): number {
  // A skipped hour can move the end of a day past midnight, so the dates alone may count one too many.
  let days = Math.max(0, start.toPlainDate().until(end.toPlainDate()).days - 1);
  while (Temporal.ZonedDateTime.compare(addDays(start, days), end) < 0) days++;
  return days;
}

/** Such as `2026-12-20T18:00:00+01:00`. Only the zone `UTC` is written as `Z`. */
export function toIso(time: Temporal.ZonedDateTime): string {
  return time.toPlainDateTime().toString() + (time.timeZoneId === 'UTC' ? 'Z' : formatOffset(time));
}

/** Such as `Sunday 2026-12-20 18:00:00 Europe/Berlin (UTC+01:00)`. */
export function describeTime(iso: string, zone: string): string {
  const time = inZone(iso, zone);
  const wallClock = time.toPlainDateTime().toString({ smallestUnit: 'second' }).replace('T', ' ');
  const offset = `UTC${formatOffset(time)}`;
  return `${englishName('weekday', time.toPlainDate())} ${wallClock} ${isFixedOffset(zone) ? offset : `${zone} (${offset})`}`;
}

/** Leaves out the seconds of historical offsets, which `Date.parse` rejects. A mistyped year can have them. */
function formatOffset({ offset }: Temporal.ZonedDateTime): string {
  return offset.slice(0, '+00:00'.length);
}
