import { expect, test } from 'vitest';
import type { Evidence } from './evidence.ts';
import type { EvidenceSignal, Mistake, Weight } from './mistake.ts';
import { rankMistakes } from './rank-mistakes.ts';

const evidence = {} as Evidence;

const matching = (weight: Weight, says = 'seen'): EvidenceSignal => ({ kind: 'test', weight, says, seen: () => true });
const nonMatching = (weight: Weight): EvidenceSignal => ({ kind: 'test', weight, says: 'unseen', seen: () => false });

function mistake(id: string, ...signals: EvidenceSignal[]): Mistake {
  return { id, title: `title of ${id}`, symptom: '', why: '', fix: '', hints: ['', '', ''], source: '', signals };
}

const rankedIds = (...mistakes: Mistake[]): string[] =>
  rankMistakes(mistakes, () => evidence).map((one) => one.mistake);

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
    rankMistakes([mistake('A', matching(1, 'a run'), matching(4, 'a row'), matching(-1, 'another'))], () => evidence),
  ).toEqual([
    {
      mistake: 'A',
      title: 'title of A',
      signals: [
        { kind: 'test', says: 'a row' },
        { kind: 'test', says: 'a run' },
      ],
    },
  ]);
});

test('returns nothing if no mistake scores enough', () => {
  expect(rankedIds(mistake('A', nonMatching(4)), mistake('B', matching(1)))).toEqual([]);
});
