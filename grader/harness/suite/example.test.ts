import { expect, test } from 'vitest';
import { exampleOf } from './example.ts';
import type { Row } from './row.ts';

function textsOf(row: Pick<Row, 'calls' | 'state'>, ...states: object[]) {
  const outcomes = states.map((state) => ({ state, result: undefined, effects: [] }));
  return exampleOf({ name: '', because: '', ...row }, outcomes).map(({ text }) => text);
}

test('lists only the fields that the row changes between two calls', () => {
  const calls = [{ call: 'a' }, { call: 'b', sets: { term: 2, votes: [] } }, { call: 'c', sets: { term: 2 } }];
  expect(textsOf({ calls }, { term: 2, votes: ['S1'] }, { term: 2 })).toEqual([
    'a()',
    'meanwhile votes []',
    'b()',
    'c()',
  ]);
});

test('omits the type of a message only if the name of the function gives it', () => {
  const calls = ['onPing', 'onMessage'].map((call) => ({ call, with: { type: 'Ping', term: 1 } }));
  expect(textsOf({ calls }, {})).toEqual(['onPing(term 1)', 'onMessage(type "Ping", term 1)']);
});

test('counts a long run of equal terms in a log', () => {
  const log = [11, ...Array<number>(12).fill(1), 12, 12].map((term) => ({ term }));
  expect(textsOf({ state: { log }, calls: [] })).toEqual(['S1 with log [11,1 (12 times),12,12]']);
});
