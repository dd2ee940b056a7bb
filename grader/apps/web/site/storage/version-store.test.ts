import { expect, test } from 'vitest';
import { expiredVersions, mergeVersions } from './version-store.ts';
import type { Version } from './work.ts';

const START_MS = Date.parse('2026-03-01T00:00:00Z');
const DAY = 24 * 60;

function versionAt(minute: number, reason: Version['reason'] = 'periodic'): Version {
  const savedAt = new Date(START_MS + minute * 60_000).toISOString();
  return { task: 'task-03', file: 'commitment.ts', text: String(minute), reason, savedAt };
}

/** Adds periodic versions one by one, as the store does. */
function afterTyping(earlier: readonly Version[], minutes: readonly number[]): readonly Version[] {
  return minutes.reduce((versions, minute) => {
    const all = [...versions, versionAt(minute)];
    const expired = expiredVersions(all, START_MS + minute * 60_000);
    return all.filter((version) => !expired.includes(version));
  }, earlier);
}

const everyTwoMinutes = (from: number, to: number): readonly number[] =>
  Array.from({ length: (to - from) / 2 }, (_, i) => from + 2 * i);

test('days of typing thin out the periodic versions, and remove no others', () => {
  const reasons = ['graded', 'reset', 'restore', 'import', 'conflict', 'backup', 'deletion', 'recovered'] as const;
  const lasting = reasons.map((reason, i) => versionAt(-1 - i, reason));
  const versions = afterTyping(lasting, everyTwoMinutes(0, 3 * DAY));
  expect(versions.slice(0, lasting.length)).toEqual(lasting);
  expect(versions.slice(lasting.length).map(({ text }) => Number(text))).toEqual([
    ...[1, 2].map((day) => day * DAY - 2),
    ...[4, 3, 2, 1].map((hours) => 3 * DAY - hours * 60 - 2),
    ...everyTwoMinutes(3 * DAY - 20, 3 * DAY),
  ]);
});

test('the newest versions stay after the clock is set back', () => {
  const future = Array.from({ length: 30 }, (_, day) => (100 + day) * DAY);
  const texts = afterTyping([], [...future, 0, 2, 4]).map(({ text }) => text);
  expect(texts.slice(-3)).toEqual(['0', '2', '4']);
});

test.each(['graded', 'deletion', 'backup'] as const)('a %s version never becomes a periodic one', (reason) => {
  expect(mergeVersions(versionAt(0, reason), versionAt(5)).reason).toBe(reason);
  expect(mergeVersions(versionAt(5), versionAt(0, reason)).reason).toBe(reason);
});

const score = { points: 7, maxPoints: 20 };

test.each(['deletion', 'reset', 'restore', 'import', 'conflict'] as const)(
  'a graded version keeps its label, time and score after a later %s',
  (reason) => {
    const graded = { ...versionAt(0, 'graded'), score };
    expect(mergeVersions(graded, versionAt(5, reason))).toEqual(graded);
    expect(mergeVersions(versionAt(5, reason), graded)).toEqual(graded);
  },
);

test('grading a text again gives it the new time, and keeps its score if there is no new one', () => {
  const merged = mergeVersions({ ...versionAt(0, 'graded'), score }, versionAt(5, 'graded'));
  expect(merged).toEqual({ ...versionAt(5, 'graded'), score });
});
