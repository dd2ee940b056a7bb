import { expect, test } from 'vitest';
import type { Failure } from '../../../explain/failure.ts';
import type { Place } from '../../../explain/findings.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { describeComparison } from './hint-sequence.ts';

const place: Place = { kind: 'call', proof: 'trial', function: 'onVote', node: 'S2', number: 4 };
const contrasts = [
  { about: 'state', fields: ['hint'], did: 'hint stays 0', should: 'hint becomes 3' },
  { about: 'state', fields: ['votedFor'], did: 'votedFor stays S1', should: 'votedFor becomes null' },
  { about: 'effect', fields: ['disk'], did: 'writes nothing', should: 'writes its vote' },
  { about: 'result', fields: [], did: 'returns true', should: 'returns false' },
] as const;
const cause = { function: 'onVote', eventNumber: 6, contrasts };
const compare = (failure: FailureFields) => describeComparison(fakeFailure({ summary: '', place, cause, ...failure }));
const keptVote = { kind: 'state', path: ['votedFor'] } as const;

test.for<[Failure['wrong'], string]>([
  [keptVote, 'In event #6, with a correct onVote, votedFor becomes null. With yours, votedFor stays S1.'],
  [
    { kind: 'disk', path: ['term'] },
    'In event #6, with a correct onVote, S2 writes its vote. With yours, it writes nothing.',
  ],
  [{ kind: 'result', path: [] }, 'In event #6, a correct onVote returns false. Yours returns true.'],
])('chooses the difference that is about %j', ([wrong, text]) => {
  expect(compare({ ...(wrong && { wrong }) })).toBe(text);
});

test("a call that reads the submission's earlier data is compared only if its failure is planned", () => {
  expect(compare({ wrong: keptVote, place: { ...place, readsEarlierData: true } })).toBeUndefined();
  const planned = { summary: '', cause, wrong: keptVote, place: { ...place, readsEarlierData: true as const } };
  expect(describeComparison(fakeFailure(planned), true)).toContain('votedFor becomes null');
});

test("an example's wrong value is compared only if it arose before the call that was checked", () => {
  const example = [{ call: 1 }, { call: 2, lastCall: 3 }] as unknown as NonNullable<Failure['example']>;
  const inCall = (callNumber: number) =>
    compare({
      wrong: keptVote,
      rows: [{ name: 'a tie' }],
      example,
      place: { kind: 'call', proof: 'trial', function: 'onVote', number: callNumber },
      cause: { ...cause, callNumber },
    });
  expect(inCall(1)).toMatch(/^In call 1, with a correct onVote, votedFor/);
  expect(inCall(3)).toBeUndefined();
});

test.for([
  'log becomes [{term: 2}]',
  'log becomes [1 2 … 9]',
  'own[data].a.seq is 2',
  `log becomes [${'1 '.repeat(30)}]`,
])('omits the raw value in “%s”', (did) => {
  const raw = { about: 'state', fields: ['log'], did, should: 'log stays []' } as const;
  expect(compare({ cause: { ...cause, contrasts: [raw] } })).toBeUndefined();
});

test('compares nothing unless a trial has proven the call, or if the code threw', () => {
  expect(compare({ place: { ...place, kind: 'function' } })).toBeUndefined();
  expect(compare({ place: { ...place, proof: 'only-call' } })).toBeUndefined();
  expect(compare({ error: { name: 'TypeError' } })).toBeUndefined();
});

test('says what a harmful wait shows, without advising its removal', () => {
  expect(compare({ cause: { function: 'onVote', isWait: true, call: { number: 4, nth: 1 } } })).toMatch(
    /^Your onVote waits for a write in event #4, .* If the write took no time, this run would pass\.$/,
  );
});
