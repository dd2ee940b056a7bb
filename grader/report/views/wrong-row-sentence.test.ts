import { expect, test } from 'vitest';
import type { FailedRow } from '../../harness/suite/outcome.ts';
import { wrongRowSentence } from './wrong-row-sentence.ts';

const sentenceOf = (row: FailedRow) => wrongRowSentence({ summary: '', during: 'an example', rows: [row] });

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
