import { expect, test } from 'vitest';
import type { FailedRow } from '../../../../harness/suite/failure-facts.ts';
import { fakeFailure } from '../../../../testing/fake-failure.ts';
import { storedHeadlineOf, wrongRowSentence } from './headline.ts';

const rule = { id: 'LIVE', name: 'Progress', source: 'Raft §5.3' };

function headlineFor(violation: string, step?: number): string {
  const failure = { summary: '', rule, violation, ...(step !== undefined && { step }) };
  return storedHeadlineOf({ verdict: 'fail', failure: fakeFailure(failure) });
}

test('a headline that states only a requirement says that the run misses it', () => {
  expect(headlineFor('S1 must stay in term 2')).toBe("S1 must stay in term 2. This run doesn't meet that requirement.");
});

test('a headline that says what happened gets no addition', () => {
  expect(headlineFor('S1 must commit, but the run got stuck')).toBe('S1 must commit, but the run got stuck.');
  expect(headlineFor('S1 got 2; it must get 1', 7)).toBe('S1 got 2; it must get 1.');
});

const sentenceOf = (row: FailedRow) =>
  wrongRowSentence(fakeFailure({ summary: '', during: 'an example', rows: [row] }));

test('names the wrong part of a result, with both values', () => {
  expect(sentenceOf({ name: 'handlers of Raft', got: '4', expected: '7' })).toEqual({
    text: 'For the handlers of Raft, your code gave 4; expected 7.',
    hasValues: true,
  });
});

test('takes the whole first line of a long description, not just the label of its step', () => {
  const got = 'call 2 (restore): the sessions differ:\nsessions.c1 is missing';
  expect(sentenceOf({ name: 'an example', got }).text).toBe('Call 2 (restore): the sessions differ.');
});

test.each([
  ['it executes nothing', 'Your code executes nothing.'],
  ['its prepare has no signature', 'Your prepare has no signature.'],
  ['entry 5: it returned token 1', 'Entry 5: your code returned token 1.'],
  ['event 2 (read a): it returned null', 'Event 2 (read a): your code returned null.'],
  ['the log is wrong: it is empty', 'The log is wrong: it is empty.'],
])('leaves no pronoun without an antecedent in “%s”', (got, text) => {
  expect(sentenceOf({ name: 'an example', got }).text).toBe(text);
});

test.each<[string, Partial<FailedRow>, string]>([
  ['short values', {}, 'f returned [1, 2], but should return null.'],
  [
    'long values that differ in parts',
    { difference: { got: 'result[1] 2', expected: 'no result[1]' } },
    'f returned a wrong result.',
  ],
  [
    'long values of different types',
    { difference: { got: 'a', expected: 'b', whole: { got: '[1, 2]', expected: 'null' } } },
    'f returned [1, 2], but should return null.',
  ],
])("tells %s from the row's data, whatever its message says", (_, fields, text) => {
  const mismatch = { kind: 'result', field: '', actual: [1, 2], expected: null, details: { call: 'f' } };
  expect(sentenceOf({ name: 'an example', got: 'reworded', expected: 'reworded too', mismatch, ...fields }).text).toBe(
    text,
  );
});
