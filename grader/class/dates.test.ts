import { expect, test } from 'vitest';
import { parseTime, toIso, toUniqueInstant } from './dates.ts';

const read = (text: string) => toIso(toUniqueInstant(parseTime(text), 'Europe/Berlin'));

test.each([
  ['2026-12-20', '2026-12-20T23:59:59+01:00'],
  ['Dec 20, 2026', '2026-12-20T23:59:59+01:00'],
  ['2026-12-20 24:00', '2026-12-21T00:00:00+01:00'],
  ['2026-12-20-18-00-00', '2026-12-20T18:00:00+01:00'],
  ['2026-12-20 AoE', '2026-12-20T23:59:59-12:00'],
  ['2026-12-20T18:00-05:00', '2026-12-20T18:00:00-05:00'],
  ['2026-12-20 18:00:07 +0530', '2026-12-20T18:00:07+05:30'],
  ['2026-12-20 18:00 GMT+2', '2026-12-20T18:00:00+02:00'],
  ['2026-12-20T18:00:00.123456789Z', '2026-12-20T18:00:00Z'],
  ['2026-12-20T18:00+09:00[Asia/Tokyo]', '2026-12-20T18:00:00+09:00'],
  ['2026-07-20 6 pm America/New_York', '2026-07-20T18:00:00-04:00'],
  ['2026-12-20 18:00 EST', '2026-12-20T18:00:00-05:00'],
  ['12/20/2026 12:05 AM', '2026-12-20T00:05:00+01:00'],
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
  ...[
    'Dec 20',
    '2026-11-31',
    '2026-12',
    '12/20/26',
    '2026-12-20 25:00',
    'Monday, 20 December 2026',
    '18:00',
    '2026-12-20 18:00 AM',
    '',
  ].map((text) => [text, 'is not an existing date']),
  ['01.12.2026', 'can mean 2026-12-01 or 2026-01-12'],
  ['2026-03-29 02:30', 'does not exist in Europe/Berlin'],
  ['2026-10-25 02:30', 'occurs twice in Europe/Berlin'],
  ['2026-07-20 18:00 EST', 'EST is not in effect on 2026-07-20'],
  ['2026-12-20T18:00+01:00[Asia/Tokyo]', 'is not in effect'],
  ['2026-12-20 18:00 IST', 'not a unique time zone'],
  ['2026-12-20T18:00+25:00', 'not a unique time zone'],
])('refuses “%s”', (text, message) => {
  expect(() => read(text)).toThrow(message);
});
