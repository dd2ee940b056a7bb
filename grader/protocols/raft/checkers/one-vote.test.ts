import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { RequestVote } from '../messages.ts';
import { oneVote } from './election-safety.ts';

const threeServers = { S1: {}, S2: {}, S3: {} };
const voteRequest = (candidateId: string, term: number, overrides: Partial<RequestVote> = {}): RequestVote => ({
  type: 'RequestVote',
  term,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
  ...overrides,
});
const granted = { term: 2, voteGranted: true };
const refused = { term: 2, voteGranted: false };

const votedForS1 = (): TraceBuilder => new TraceBuilder(threeServers).reply('S2', 'S1', voteRequest('S1', 2), granted);

describe('One vote per server and term (Raft §5.2)', () => {
  test('reports a second vote in the same term, even after a crash', () => {
    expect(votedForS1().reply('S2', 'S3', voteRequest('S3', 2), granted).violation(oneVote)).toMatchObject({
      summary: 'S2 votes for S1 and for S3 in term 2',
      got: 'votes of S2 in term 2: S1 and S3',
      nodes: ['S2', 'S3'],
    });
    expect(
      votedForS1().crashAndRestart('S2').reply('S2', 'S3', voteRequest('S3', 2), granted).violation(oneVote),
    ).toBeDefined();
  });

  test('reports a server that runs for election and votes for another, in either order', () => {
    const candidate = new TraceBuilder(threeServers).send('S2', 'S1', voteRequest('S2', 2));
    expect(candidate.reply('S2', 'S3', voteRequest('S3', 2), granted).violation(oneVote)?.summary).toBe(
      'S2 votes for itself and for S3 in term 2',
    );
    expect(votedForS1().send('S2', 'S3', voteRequest('S2', 2)).violation(oneVote)?.summary).toBe(
      'S2 votes for S1 and for itself in term 2',
    );
  });

  test('reports a leader that votes for another server in its term, even after a crash', () => {
    const formerLeader = new TraceBuilder(threeServers)
      .step('S2', { currentTerm: 2, role: 'leader' })
      .crashAndRestart('S2');
    expect(formerLeader.reply('S2', 'S3', voteRequest('S3', 2), granted).violation(oneVote)).toBeDefined();
  });

  test('allows repeated votes, votes in other terms, and denials', () => {
    const trace = votedForS1()
      .reply('S2', 'S1', voteRequest('S1', 2), granted)
      .reply('S2', 'S3', voteRequest('S3', 2), refused)
      .reply('S2', 'S3', voteRequest('S3', 3), granted)
      .reply('S3', 'S1', voteRequest('S1', 2), granted);
    expect(trace.violation(oneVote)).toBeUndefined();
  });

  test('allows a candidate that crashed before winning to vote for another', () => {
    const trace = new TraceBuilder(threeServers)
      .send('S2', 'S1', voteRequest('S2', 2))
      .crashAndRestart('S2')
      .reply('S2', 'S3', voteRequest('S3', 2), granted);
    expect(trace.violation(oneVote)).toBeUndefined();
  });

  test('ignores PreVote', () => {
    const pre = { preVote: true };
    const trace = votedForS1()
      .reply('S2', 'S3', voteRequest('S3', 2, pre), granted)
      .send('S2', 'S3', voteRequest('S2', 2, pre));
    expect(trace.violation(oneVote)).toBeUndefined();
  });
});
