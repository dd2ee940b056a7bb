import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { signedBy } from '../../protocols/pbft/script.ts';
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
  expect(textsOf({ state: { log }, calls: [] })).toEqual(['S1 with log [11 1 (12 times) 12 12]']);
});

test('tells apart the calls whose short forms are alike, and only those', () => {
  const append = (key: string) => ({ call: 'on', with: { entries: [{ term: 1, command: { op: 'get', key } }] } });
  expect(textsOf({ calls: [append('x'), append('x')] }, {})).toEqual(['on(entries [1])', 'on(entries [1])']);
  expect(textsOf({ calls: [append('x'), append('y')] }, {})).toEqual([
    'on(entries [1]) with entries[0].command {op: "get", key: "x"}',
    'on(entries [1]) with entries[0].command {op: "get", key: "y"}',
  ]);
});

test('marks a message whose signature is invalid', () => {
  const valid = signedBy('S2', { type: 'commit', view: 0, seq: 1, digest: 'd', replica: 'S2' });
  const calls = [valid, { ...valid, seq: 2 }].map((message) => ({ call: 'on', with: message }));
  expect(textsOf({ calls }, {})).toEqual([
    'on(commit(view 0, seq 1, d) by S2)',
    'on(commit(view 0, seq 2, d) by S2, with an invalid signature)',
  ]);
});

test('shows a long field in the short form of its protocol', () => {
  const vote = { n: { round: 4, id: 'S2' }, v: { op: 'get', key: 'k'.repeat(60) } };
  const [text] = textsOf({ state: { promised: vote.n, accepted: { 8: vote, 9: vote } }, calls: [] });
  expect(text).toMatch(/^S1 with promised 4\.S2, accepted \{8: 4\.S2 get k+, 9: 4\.S2 get k+\}$/);
});
