import { expect, test } from 'vitest';
import type { Code } from './syntax/code.ts';
import type { Evidence } from './evidence.ts';
import type { Mistake, Weight } from './mistake.ts';
import { rankMistakes } from './rank-mistakes.ts';

const evidence = {} as Evidence;
const code = {} as Code;

type Signals = NonNullable<Mistake['signals']>;

const matching = (weight: Weight, says = 'seen'): Signals[number] => ({ kind: 'test', weight, says, seen: () => true });
const nonMatching = (weight: Weight): Signals[number] => ({ kind: 'test', weight, says: 'unseen', seen: () => false });
const codeSignal = (weight: Weight, line: number): Signals[number] => ({
  kind: 'code',
  weight,
  says: 'in the code',
  // oxlint-disable-next-line typescript/no-deprecated
  find: () => ({ line }),
  examples: { wrong: [], right: [] },
});

function mistake(id: string, ...signals: Signals): Mistake {
  return { id, title: `title of ${id}`, symptom: '', why: '', fix: '', hints: ['', '', ''], source: '', signals };
}

const rankedIds = (...mistakes: Mistake[]): string[] =>
  rankMistakes(mistakes, () => evidence, code).map((one) => one.mistake);

test('reports a mistake whose weights sum to at least three', () => {
  expect(
    rankedIds(mistake('A', matching(2)), mistake('B', matching(3)), mistake('C', matching(2), matching(1))),
  ).toEqual(['B', 'C']);
});

test('ignores signals that do not match', () => {
  expect(rankedIds(mistake('A', matching(2), nonMatching(4)), mistake('B', matching(3), nonMatching(-4)))).toEqual([
    'B',
  ]);
});

test('subtracts negative weights', () => {
  expect(rankedIds(mistake('A', matching(4), matching(-2)), mistake('B', matching(4), matching(-1)))).toEqual(['B']);
});

test('uses code signals only in support of a signal from a run', () => {
  expect(rankedIds(mistake('A', codeSignal(4, 1)), mistake('B', matching(2), codeSignal(1, 1)))).toEqual(['B']);
});

test('does not count a negative signal as the required signal from a run', () => {
  expect(rankedIds(mistake('A', codeSignal(4, 1), matching(-1)))).toEqual([]);
});

test('skips code signals without the syntax tree', () => {
  const untouched = mistake(
    'A',
    {
      ...codeSignal(2, 1),
      // oxlint-disable-next-line typescript/no-deprecated
      find: () => {
        throw new Error('looked');
      },
    } as Signals[number],
    matching(3),
  );
  expect(rankMistakes([untouched], () => evidence).map((one) => one.mistake)).toEqual(['A']);
});

test('ranks by score, then strongest signal, then catalogue order', () => {
  const mistakes = [
    mistake('A', matching(3), matching(1)),
    mistake('B', matching(4)),
    mistake('C', matching(4), matching(3)),
    mistake('D', matching(3)),
    mistake('E', matching(4)),
  ];
  expect(rankedIds(...mistakes)).toEqual(['C', 'B', 'E', 'A', 'D']);
});

test('lists only the positive signals, strongest first', () => {
  expect(
    rankMistakes(
      [mistake('A', codeSignal(1, 24), matching(4, 'a row'), matching(-1, 'another'))],
      () => evidence,
      code,
    ),
  ).toEqual([
    {
      mistake: 'A',
      title: 'title of A',
      signs: [
        { kind: 'test', says: 'a row' },
        { kind: 'code', says: 'in the code', line: 24 },
      ],
    },
  ]);
});

test('returns nothing if no mistake scores enough', () => {
  expect(rankedIds(mistake('A', nonMatching(4)), mistake('B', matching(1)))).toEqual([]);
});
