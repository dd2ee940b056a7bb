import { expect, test } from 'vitest';
import { keyEventsIn, logLines, withStory, type EventLog } from './event-log.ts';

const log: EventLog = [
  { position: 2, at: 10, text: 'S1 crashes' },
  { gap: { before: 'last' } },
  { position: 7, at: 30, changes: ['S2 commits entry 1', 'S2 lastApplied 0 → 1'], prints: ['S2 prints: done'] },
];
const told = (position: number, at: number) => ({
  position,
  at,
  story: { sentence: `event at ${position}`, details: [], notes: [] },
});

test('an event that both reports show is carried once', () => {
  const merged = withStory(log, [told(1, 5), told(7, 30), told(9, 40)]);
  expect(merged.map(({ position, story }) => [position, story !== undefined])).toEqual([
    [1, true],
    [2, false],
    [undefined, false],
    [7, true],
    [9, true],
  ]);
});

test('a story changes nothing in the detailed report', () => {
  expect(logLines(withStory(log, [told(1, 5), told(2, 10), told(5, 20)]))).toEqual([
    '   10 ms  S1 crashes',
    '          … the last events in full',
    '   30 ms    S2 commits entry 1',
    '            S2 lastApplied 0 → 1',
    '          S2 prints: done',
  ]);
});

test('a second story replaces the first', () => {
  const second = [told(7, 30)];
  expect(withStory(withStory(log, [told(2, 10), told(5, 20)]), second)).toEqual(withStory(log, second));
});

test('a key event with another time than the logged event at its position is a separate entry', () => {
  const merged = withStory(log, [told(2, 15)]);
  expect(logLines(merged)).toEqual(logLines(log));
  expect(keyEventsIn(merged)).toMatchObject([{ at: 15 }]);
});
