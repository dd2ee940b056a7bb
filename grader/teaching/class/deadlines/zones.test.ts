import { expect, test, vi } from 'vitest';
import { machineZone, parseZone, timeZoneIdOf } from './zones.ts';

test.each([
  ['gmt', 'UTC', 'UTC'],
  ['-00:00', 'UTC', 'UTC'],
  ['+01:00', 'UTC+1', '+01:00'],
  ['+10', 'UTC+10', '+10:00'],
  ['utc-12', 'UTC-12', '-12:00'],
  ['GMT+05:30', 'UTC+5:30', '+05:30'],
  ['-0:30', 'UTC-0:30', '-00:30'],
  ['+06:05', 'UTC+6:05', '+06:05'],
  ['europe/berlin', 'europe/berlin', 'Europe/Berlin'],
  ['Asia/Calcutta', 'Asia/Calcutta', 'Asia/Calcutta'],
])('%s is stored as %s, which means %s', (text, stored, id) => {
  expect([parseZone(text), parseZone(stored), timeZoneIdOf(stored)]).toEqual([stored, stored, id]);
});

test.each(['', 'CET', 'local', '+0530', '+14:01', 'Nowhere/City', 'SystemV/EST5', '2026-12-20T18:00[Asia/Tokyo]'])(
  'refuses “%s”',
  (text) => {
    expect(() => parseZone(text)).toThrow('not a unique time zone');
  },
);

test.each([
  ['Asia/Tokyo', 'Asia/Tokyo'],
  ['UTC', 'UTC'],
  ['', 'UTC'],
  ['JST-9', 'UTC+9'],
  ['GMT+2', 'UTC-2'],
])('with TZ=%s, the machine is in %s', (variable, zone) => {
  vi.stubEnv('TZ', variable);
  expect(machineZone()).toBe(zone);
});
