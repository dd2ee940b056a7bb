import { expect, test } from 'vitest';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { storedHeadlineOf } from './headline.ts';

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
