import { expect, test } from 'vitest';
import { drawSample, sumCounts, tallyAccuracy } from './measurement.ts';

test('a sample is the same every time, and differs by purpose', () => {
  const items = Array.from({ length: 100 }, (_, i) => i);
  expect(new Set(drawSample(items, 5, 'one')).size).toBe(5);
  expect(drawSample(items, 5, 'one')).toEqual(drawSample(items, 5, 'one'));
  expect(drawSample(items, 5, 'one')).not.toEqual(drawSample(items, 5, 'other'));
});

test('adds up right, wrong and missing answers across tasks', () => {
  const first = tallyAccuracy([
    { subject: 'X and Y', expected: ['X', 'Y'], reported: 'Y' },
    { subject: 'X', expected: ['X'], reported: 'Z' },
  ]);
  const second = tallyAccuracy([
    { subject: 'Y', expected: ['Y'], reported: 'Y' },
    { subject: 'Z', expected: ['Z'], reported: undefined },
  ]);
  expect(sumCounts([first, second])).toEqual({ right: 2, wrong: 1, silent: 1 });
  expect([...first.findings, ...second.findings]).toEqual(['X: the grader names `Z`', 'Z: the grader names nothing']);
});
