import { expect, test } from 'vitest';
import { mergedProgress } from './merge-progress.ts';

const own = { last: 8, sourceHash: 'own', step: { number: 5 } };
const imported = { last: 14, sourceHash: 'imported', step: { number: 6 } };
const earlier = { last: 2, sourceHash: 'earlier' };

test.each([
  ['a replaced file', { origin: 'imported', sourceHash: 'imported' }, imported],
  ['a kept file', { origin: 'own', sourceHash: 'own' }, own],
  ['an import that was edited after its grading', { origin: 'imported', sourceHash: 'edited' }, imported],
  ['a kept file that was edited after its grading', { origin: 'own', sourceHash: 'edited' }, own],
  ['an import that was graded only here', { origin: 'imported', sourceHash: 'own' }, own],
  ['a shared file that was graded only there', { origin: undefined, sourceHash: 'imported' }, imported],
  ['an earlier version', { origin: 'imported', sourceHash: 'earlier', grade: earlier }, earlier],
] as const)('%s gets its own grade and the best score', (_, file, grade) => {
  const merged = mergedProgress({ a: { ...own, best: 20, here: true } }, { a: { ...imported, best: 14 } }, { a: file });
  expect(merged).toEqual({ a: { ...grade, best: 20, here: true } });
});

test('ungraded code never gets the points of the other side', () => {
  const [graded, expected] = [{ a: { ...own, best: 9 } }, { a: { best: 9, last: 0 } }];
  expect(mergedProgress(graded, {}, { a: { origin: 'imported', sourceHash: 'new' } })).toEqual(expected);
  expect(mergedProgress({}, graded, { a: { origin: 'own', sourceHash: 'new' } })).toEqual(expected);
});
