import { expect, test } from 'vitest';
import { nextPuzzle, orderPuzzles } from './puzzle.ts';

const puzzles = [
  { name: 'advanced', par: 6, level: 3 },
  { name: 'from an old archive', par: 7 },
  { name: 'long', par: 12, level: 1 },
  { name: 'short', par: 7, level: 1 },
] as const;

const order = (solved: readonly string[], suggested: readonly string[] = []) =>
  orderPuzzles(puzzles, {
    bestSteps: ({ name }) => (solved.includes(name) ? 20 : undefined),
    isSuggested: ({ name }) => suggested.includes(name),
  });

test('weighs both the par and the level', () => {
  expect(order([]).map(({ puzzle, difficulty }) => `${puzzle.name}: ${difficulty}`)).toEqual([
    'short: easy',
    'long: easy',
    'from an old archive: medium',
    'advanced: hard',
  ]);
});

test('offers the easiest unsolved puzzle, if there is one', () => {
  expect(nextPuzzle(order(['short']))?.name).toBe('long');
  expect(nextPuzzle(order(puzzles.map(({ name }) => name)))).toBeUndefined();
});

test('puts a suggested puzzle first until it is solved', () => {
  expect(nextPuzzle(order([], ['advanced']))?.name).toBe('advanced');
  expect(order(['advanced'], ['advanced']).at(-1)).toMatchObject({ puzzle: { name: 'advanced' }, isSuggested: false });
});
