import { expect, test } from 'vitest';
import { formatTimeUntil } from './review-texts.ts';

const now = new Date('2026-01-01T12:00:00Z');

test.each([
  [0, 'now'],
  [-5, 'now'],
  [0.2, '1 minute'],
  [10, '10 minutes'],
  [59, '59 minutes'],
  [59.5, '1 hour'],
  [60, '1 hour'],
  [3 * 60, '3 hours'],
  [23.6 * 60, '1 day'],
  [24 * 60, '1 day'],
  [8.4 * 24 * 60, '8 days'],
  [90 * 24 * 60, '3 months'],
  [800 * 24 * 60, '2 years'],
])('formats %d minutes as %s', (minutes, expected) => {
  expect(formatTimeUntil(new Date(now.getTime() + minutes * 60_000), now)).toBe(expected);
});
