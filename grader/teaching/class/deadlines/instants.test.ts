import { expect, test } from 'vitest';
import { countStartedDays, describeTime, inZone } from './instants.ts';

test.each([
  ['Europe/Berlin', '2026-12-20T18:00:00+01:00', '2026-12-20T18:00:01+01:00', 1],
  ['Europe/Berlin', '2026-03-28T18:00:00+01:00', '2026-03-29T18:00:00+02:00', 1],
  ['Europe/Berlin', '2026-03-28T18:00:00+01:00', '2026-03-29T18:00:01+02:00', 2],
  ['Europe/Berlin', '2026-10-24T02:30:00+02:00', '2026-10-25T02:15:00+01:00', 2],
  ['Europe/Berlin', '2026-10-25T02:30:00+02:00', '2026-10-25T02:15:00+01:00', 1],
  ['America/Nuuk', '2026-03-27T23:30:00-02:00', '2026-03-29T00:15:00-01:00', 1],
])('in %s, from %s to %s, the number of started days is %i', (zone, start, end, days) => {
  expect(countStartedDays(inZone(start, zone), inZone(end, zone))).toBe(days);
});

test.each([
  ['UTC', 'Sunday 2026-12-20 18:00:00 UTC+00:00'],
  ['UTC+5:30', 'Sunday 2026-12-20 23:30:00 UTC+05:30'],
  ['asia/tokyo', 'Monday 2026-12-21 03:00:00 asia/tokyo (UTC+09:00)'],
])('describes a time in %s', (zone, description) => {
  expect(describeTime('2026-12-20T18:00:00Z', zone)).toBe(description);
});
