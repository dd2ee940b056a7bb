import { expect, test } from 'vitest';
import { compareTimes, parseTime, tryParseTime } from './dates.ts';
import { toIso, toUniqueInstant } from './instants.ts';

const read = (text: string) => toIso(toUniqueInstant(parseTime(text), 'Europe/Berlin'));

test.each([
  ['2026-12-20', '2026-12-20T23:59:59+01:00'],
  ['Dec 20, 2026', '2026-12-20T23:59:59+01:00'],
  ['2026-12-20 24:00', '2026-12-21T00:00:00+01:00'],
  ['2026-12-20-18-00-00', '2026-12-20T18:00:00+01:00'],
  ['2026-12-20 AoE', '2026-12-20T23:59:59-12:00'],
  ['2026-10-25T02:30+01:00[Europe/Berlin]', '2026-10-25T02:30:00+01:00'],
  ['2026-10-25T02:30+02:00[Europe/Berlin]', '2026-10-25T02:30:00+02:00'],
  ['2026-12-20T18:00-05:00', '2026-12-20T18:00:00-05:00'],
  ['2026-12-20 18:00:07 +0530', '2026-12-20T18:00:07+05:30'],
  ['2026-12-20 18:00 GMT+2', '2026-12-20T18:00:00+02:00'],
  ['2026-12-20T18:00:00.123456789Z', '2026-12-20T18:00:00Z'],
  ['2026-12-20T18:00+09:00[Asia/Tokyo]', '2026-12-20T18:00:00+09:00'],
  ['2026-07-20 6 pm America/New_York', '2026-07-20T18:00:00-04:00'],
  ['2026-12-20 18:00 EST', '2026-12-20T18:00:00-05:00'],
  ['12/20/2026 12:05 AM', '2026-12-20T00:05:00+01:00'],
  ['2026-12-20 11:59 p.m.', '2026-12-20T23:59:00+01:00'],
  ['Dec 20, 2026 at 12 A.M. EST', '2026-12-20T00:00:00-05:00'],
  ['20 de diciembre de 2026, 6:00 p. m.', '2026-12-20T18:00:00+01:00'],
  ['2026-12-20 18:00 +06:05', '2026-12-20T18:00:00+06:05'],
  ['2026-12-20 18:00 Europe/London', '2026-12-20T18:00:00+00:00'],
  ['2026-12-20 18:00 Etc/UTC', '2026-12-20T18:00:00+00:00'],
  ['2026-12-20 18:00 US/Pacific-New', '2026-12-20T18:00:00-08:00'],
  ['1026-12-20 18:00 America/Chicago', '1026-12-20T18:00:00-05:50'],
  ['0026-12-20 24:00 UTC', '0026-12-21T00:00:00Z'],
  ['2026-11-01 01:30 EDT', '2026-11-01T01:30:00-04:00'],
  ['2026-11-01 01:30 EST', '2026-11-01T01:30:00-05:00'],
  ['2026-12-20 18:00 PM', '2026-12-20T18:00:00+01:00'],
  ['SO., 20. DEZ. 2026', '2026-12-20T23:59:59+01:00'],
  ['mar, 3 mar 2026', '2026-03-03T23:59:59+01:00'],
  ['20.12.2026 18:00', '2026-12-20T18:00:00+01:00'],
  ['Wednesday, 23 December 2026, 9:00\u202fPM', '2026-12-23T21:00:00+01:00'],
  ['Wednesday, December 23, 2026, 12:00 PM', '2026-12-23T12:00:00+01:00'],
  ['Mittwoch, 23. Dezember 2026, 09:00', '2026-12-23T09:00:00+01:00'],
  ['mercredi 23 décembre 2026, 09:00', '2026-12-23T09:00:00+01:00'],
  ['miércoles, 23 de diciembre de 2026, 09:00', '2026-12-23T09:00:00+01:00'],
])('reads %s', (text, iso) => {
  expect(read(text)).toBe(iso);
});

test.each([
  ...['Dec 20', '2026-11-31', '2026-12', '12/20/26', '2026-12-20 25:00', '18:00', '2026-12-20 18:00 AM', ''].map(
    (text) => [text, 'is not an existing date'],
  ),
  ...['2026-12-20 24:01', '2026-12-20 23:59:60', '2026-13-01', '2026-12-00', 'Sonntag, 20 December 2026'].map(
    (text) => [text, 'is not an existing date'],
  ),
  ['Monday, 20 December 2026', '2026-12-20 is a Sunday, not `Monday`. Correct the date, or leave out the weekday.'],
  ['Montag, 20. Dezember 2026, 09:00', 'is a Sunday, not `Montag`'],
  ['2026-12-20 18:00 ET', '`ET` is not a unique time zone. Write a name such as America/New_York'],
  ['2026-12-20 6 pm PT', 'America/Los_Angeles'],
  ['2026-12-20 18:00 UTC+5:99', 'more than 59 minutes'],
  ['2026-12-20T18:00+0560', 'more than 59 minutes'],
  ['01.12.2026', 'can mean 2026-12-01 or 2026-01-12'],
  ['2026-03-29 02:30', 'does not exist in Europe/Berlin'],
  ['2011-12-30 12:00 Pacific/Apia', 'does not exist in Pacific/Apia'],
  ['2026-10-25 02:30', 'occurs twice in Europe/Berlin'],
  ['2026-07-20 18:00 EST', 'EST is not in effect on 2026-07-20'],
  ['2026-12-20T18:00+01:00[Asia/Tokyo]', 'is not in effect'],
  ['2026-12-20 18:00 IST', 'not a unique time zone'],
  ['2026-12-20T18:00+25:00', 'not a unique time zone'],
])('refuses “%s”', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test.each([
  ['2026-12-25 12:00:00.123456 CST', 'America/Chicago', '2026-12-25T12:00:00-06:00'],
  ['2026-12-25 12:00 CST', 'Asia/Shanghai', '2026-12-25T12:00:00+08:00'],
  ['2026-12-25 12:00 CST', '-06:00', '2026-12-25T12:00:00-06:00'],
  ['2026-07-25 12:00 CST', 'America/Mexico_City', '2026-07-25T12:00:00-06:00'],
  ['2026-11-01 01:30 CDT', 'America/Chicago', '2026-11-01T01:30:00-05:00'],
  ['2026-11-01 01:30 CST', 'America/Chicago', '2026-11-01T01:30:00-06:00'],
  ['2026-07-25 12:00 IST', 'Asia/Kolkata', '2026-07-25T12:00:00+05:30'],
  ['2026-07-25 12:00 IST', 'UTC+5:30', '2026-07-25T12:00:00+05:30'],
  ['2026-07-25 12:00 IST', 'Europe/Dublin', '2026-07-25T12:00:00+01:00'],
  ['2026-12-25 12:00 IST', 'Asia/Jerusalem', '2026-12-25T12:00:00+02:00'],
  ['2026-07-25 12:00 bst', 'Europe/London', '2026-07-25T12:00:00+01:00'],
  ['2026-07-25 12:00 MST', 'America/Phoenix', '2026-07-25T12:00:00-07:00'],
  ['2026-07-25 12:00 AEST', 'Australia/Sydney', '2026-07-25T12:00:00+10:00'],
  ['2026-12-25 12:00 AEDT', 'Australia/Sydney', '2026-12-25T12:00:00+11:00'],
  ['2026-12-25 12:00 JST', 'Asia/Tokyo', '2026-12-25T12:00:00+09:00'],
  ['2026-12-25 12:00 EST', 'Asia/Tokyo', '2026-12-25T12:00:00-05:00'],
])('reads %s in %s', (text, localZone, iso) => {
  const time = tryParseTime(text, localZone);
  expect(time && toIso(toUniqueInstant(time, 'UTC'))).toBe(iso);
});

test.each([
  ['2026-07-25 12:00 CST', 'America/Chicago'],
  ['2026-07-25 12:00 CST', 'America/Denver'],
  ['2026-12-25 12:00 CST', 'Asia/Singapore'],
  ['2026-12-25 12:00 CST', 'UTC'],
  ['2026-12-25 12:00 CST', 'Nowhere/City'],
  ['2026-12-25 12:00 BST', 'Europe/London'],
  ['2026-12-25 12:00 AEST', 'Australia/Sydney'],
])('refuses %s in %s', (text, localZone) => {
  expect(() => parseTime(text, localZone)).toThrow('not a unique time zone');
});

test.each([
  ['2026-12-20 23:00 UTC', '2026-12-20 19:00 -06:00', undefined],
  ['2026-12-20 23:00 UTC', '2026-12-20 19:00', 'America/Chicago'],
  ['2026-12-20 18:00 -06:00', '2026-12-20 19:00', undefined],
  ['soon', '2026-12-20 19:00', undefined],
  [null, '2026-12-20 19:00', undefined],
])('%s comes before %s, with the default zone %s', (earlier, later, zone) => {
  expect(compareTimes(earlier, later, zone)).toBeLessThan(0);
  expect(compareTimes(later, earlier, zone)).toBeGreaterThan(0);
});
