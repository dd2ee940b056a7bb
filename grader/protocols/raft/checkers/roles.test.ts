import { expect, test } from 'vitest';
import { HandMade } from '../../../testing/harness/hand-made.ts';
import { roles } from './roles.ts';

const request = (term: number, more = {}) => ({ type: 'RequestVote', term, candidateId: 'S1', ...more });
const message = (type: string, term: number) => ({ type, term });
const yes = { voteGranted: true };
const leads = { currentTerm: 2, role: 'leader' } as const;
const oneVoteOfFour = () => new HandMade({ S1: {}, S2: {}, S3: {}, S4: {} }).reply('S2', 'S1', request(2), yes);
const deposed = () =>
  oneVoteOfFour().reply('S3', 'S1', request(2), yes).step('S1', leads).step('S1', { currentTerm: 3, role: 'follower' });

test.each([
  ['the same vote again', 'S2', request(2), yes],
  ['its own vote by message', 'S1', request(2), yes],
  ['a vote of another term', 'S3', request(1), yes],
  ['a PreVote', 'S3', request(2, { preVote: true }), yes],
  ['a refusal', 'S3', request(2), { voteGranted: false }],
])('half of the servers and %s make no leader', (_name, voter, asked, reply) => {
  expect(oneVoteOfFour().reply(voter, 'S1', asked, reply).step('S1', leads).violation(roles)?.summary).toBe(
    'S1 leads term 2, which it has not won',
  );
});

test('a server that is alone needs no votes', () => {
  expect(new HandMade({ S1: {} }).step('S1', leads).violation(roles)).toBeUndefined();
});

test.each(['AppendEntries', 'InstallSnapshot'])(
  '%s may leave a deposed leader with the term that it led, and with no other',
  (type) => {
    expect(deposed().send('S1', 'S2', message(type, 2)).violation(roles)).toBeUndefined();
    expect(deposed().send('S1', 'S2', message(type, 3)).violation(roles)?.summary).toBe(
      `S1 sends ${type} in term 3, which it has not won`,
    );
  },
);

test('a term never goes back', () => {
  expect(deposed().step('S1', { currentTerm: 2 }).violation(roles)?.summary).toBe('S1 goes back from term 3 to term 2');
});
