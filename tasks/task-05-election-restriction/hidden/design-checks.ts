// Finds out which of the permitted designs a solution has, so that the tests can choose the rows and runs that fit it.

import { raftRules, results } from '#harness/suite';
import type { RaftState } from '#tasks/task-05-election-restriction';
import { AFTER_STICKINESS_MS, campaign, commonLog, deliverPreVoteReply } from './calls.ts';
import { deliverRequest, followerOfS3, voteRequest } from './calls.ts';
import { asksForPreVotes } from './checks.ts';

/** Returns whether the solution asks for pre-votes before it starts an election (thesis §9.6). */
export async function usesPreVote(): Promise<boolean> {
  return (await results({ rule: raftRules.elections, state: {}, calls: [campaign] })).some(asksForPreVotes);
}

/**
 * Returns whether the solution has leader stickiness: a follower that recently heard from its leader ignores a vote
 * request with a higher term (thesis §4.2.3).
 */
export async function isSticky(): Promise<boolean> {
  const [outcome] = await results({
    rule: raftRules.terms,
    self: 'S2',
    state: { ...followerOfS3, heardAtMs: AFTER_STICKINESS_MS - 1 },
    calls: [{ ...deliverRequest(voteRequest('S1', 5, commonLog)), atMs: AFTER_STICKINESS_MS }],
  });
  return outcome?.state.currentTerm === 3;
}

/**
 * Returns whether the solution can win an election in a unit test. Timers fire immediately there, so a correct
 * candidate that sets its own deadline can win only in a simulated cluster.
 */
export async function winsInUnitTest(hasPreVote: boolean): Promise<boolean> {
  const request = voteRequest('S1', 1, []);
  const peers = ['S2', 'S3'];
  const reply = { term: 1, voteGranted: true };
  const preVotes = hasPreVote ? peers.map((from) => deliverPreVoteReply(from, request)) : [];
  const votes = peers.map((from) => ({ ...campaign, call: 'onVoteReply', with: { from, request, reply } }));
  const outcomes = await results<RaftState>({
    rule: raftRules.elections,
    servers: ['S1', ...peers],
    state: {},
    calls: [campaign, ...preVotes, ...votes],
  });
  return outcomes.at(-1)?.state.role === 'leader';
}
