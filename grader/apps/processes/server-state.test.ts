import { expect, test } from 'vitest';
import { describeLog } from './server-state.ts';

test('numbers the last entries after a snapshot, and marks those beyond commitIndex', () => {
  const log = Array.from({ length: 12 }, (_, value) => ({ term: 2, command: { op: 'put', key: '"x"', value } }));
  const lines = describeLog({ log, lastDiscardedIndex: 5, commitIndex: 16 });
  expect(lines.slice(0, 3)).toEqual(['up to 5: replaced by a snapshot', '… 2 not shown', '8: term 2, put x 2']);
  expect(lines.slice(-2)).toEqual(['16: term 2, put x 10', '17: term 2, put x 11, not known to be committed']);
});

test("shows the durable fields of a learner's own design", () => {
  const state = { $durable: ['epoch', 'journal'], epoch: 3, journal: [null, [3, 'x']], log: 'other' };
  expect(describeLog(state)).toEqual(['epoch: 3', 'journal[0]: null', 'journal[1]: [3, "x"]']);
});
