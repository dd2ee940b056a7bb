import { describe, expect, test } from 'vitest';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { RequestVote } from '../messages.ts';
import { freshRaftState, type RaftState } from '../state.ts';
import type { StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import { changedFields } from '../../../harness/trace/trace.ts';
import { observeVotes, type VoteObservations } from './votes.ts';

const stateOf = (fields: Partial<RaftState>): StateCopy => ({ ...freshRaftState(), ...fields });

function step(node: string, event: NodeEvent, before: Partial<RaftState>, after: Partial<RaftState>): TraceEvent {
  const from = stateOf(before);
  const to = { ...from, ...after };
  return { kind: 'step', at: 0, node, event, before: from, after: to, changed: changedFields(from, to), output: [] };
}

function begin(...servers: readonly string[]): TraceEvent {
  const states = Object.fromEntries(servers.map((node) => [node, stateOf({ currentTerm: 1 })]));
  return { kind: 'begin', at: 0, states, disks: states };
}

const voteRequest = (candidateId: string, term: number, preVote?: true): RequestVote => ({
  type: 'RequestVote',
  term,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
  ...(preVote && { preVote }),
});
const voteReply = (from: string, request: RequestVote, voteGranted = true): NodeEvent => ({
  kind: 'reply',
  from,
  request,
  reply: { term: request.term, voteGranted },
});
const replies = (node: string, request: RequestVote, voteGranted = true): TraceEvent => ({
  kind: 'leave',
  at: 0,
  node,
  departure: { kind: 'reply', to: request.candidateId, request, reply: { term: request.term, voteGranted }, id: 1 },
});
const written = (node: string, fields: Partial<RaftState>): TraceEvent => ({
  kind: 'written',
  at: 0,
  node,
  disk: stateOf(fields),
});

const observe = (...events: TraceEvent[]): VoteObservations => observeVotes([['a test', events]]);

const candidate = { role: 'candidate', currentTerm: 2, votedFor: 'S1' } as const;
const threeServers = begin('S1', 'S2', 'S3');

describe('election wins', () => {
  const tally = (...events: TraceEvent[]) =>
    observe(begin('S1', 'S2', 'S3', 'S4', 'S5'), ...events).wins.map(({ node, votes, servers }) => ({
      node,
      votes,
      servers,
    }));

  test('counts the votes received in the term', () => {
    const won = step('S1', voteReply('S3', voteRequest('S1', 2)), candidate, { role: 'leader' });
    expect(tally(step('S1', voteReply('S2', voteRequest('S1', 2)), candidate, {}), won)).toEqual([
      { node: 'S1', votes: 3, servers: 5 },
    ]);
  });

  test('excludes duplicates, denials, other terms, PreVotes and votes from before a crash', () => {
    const won = step('S1', voteReply('S2', voteRequest('S1', 2)), candidate, { role: 'leader' });
    const received = [
      voteReply('S2', voteRequest('S1', 2)),
      voteReply('S3', voteRequest('S1', 2), false),
      voteReply('S4', voteRequest('S1', 1)),
      voteReply('S5', voteRequest('S1', 2, true)),
    ];
    expect(tally(...received.map((event) => step('S1', event, candidate, {})), won)).toEqual([
      { node: 'S1', votes: 2, servers: 5 },
    ]);
    const crash: TraceEvent = { kind: 'crash', at: 0, node: 'S1', unsent: 0, disk: stateOf({}) };
    expect(tally(step('S1', voteReply('S3', voteRequest('S1', 2)), candidate, {}), crash, won)).toEqual([
      { node: 'S1', votes: 2, servers: 5 },
    ]);
  });

  test('counts all vote replies received before the win', () => {
    const won = step('S1', voteReply('S2', voteRequest('S1', 2)), candidate, { role: 'leader' });
    const received = [
      voteReply('S2', voteRequest('S1', 2)),
      voteReply('S3', voteRequest('S1', 2), false),
      voteReply('S4', voteRequest('S1', 1)),
      voteReply('S5', voteRequest('S1', 2, true)),
    ];
    expect(
      observe(threeServers, ...received.map((event) => step('S1', event, candidate, {})), won).wins[0]?.answers,
    ).toBe(4);
  });

  test('records whether the self-vote was on disk', () => {
    const won = step('S1', voteReply('S2', voteRequest('S1', 2)), candidate, { role: 'leader' });
    expect(observe(threeServers, won).wins[0]?.wasUnwritten).toBe(true);
    expect(observe(threeServers, written('S1', candidate), won).wins[0]?.wasUnwritten).toBe(false);
  });

  test('records no new win for a server that already leads', () => {
    const leader = { ...candidate, role: 'leader' } as const;
    expect(observe(threeServers, step('S1', voteReply('S3', voteRequest('S1', 2)), leader, {})).wins).toEqual([]);
  });
});

describe('votes', () => {
  test('records whether a vote was on disk when it was sent', () => {
    const unwritten = (...events: TraceEvent[]): boolean[] =>
      observe(threeServers, ...events).granted.map(({ wasUnwritten }) => wasUnwritten);
    expect(unwritten(replies('S2', voteRequest('S1', 2)))).toEqual([true]);
    expect(unwritten(written('S2', { currentTerm: 2, votedFor: 'S3' }), replies('S2', voteRequest('S1', 2)))).toEqual([
      true,
    ]);
    expect(unwritten(written('S2', { currentTerm: 2, votedFor: 'S1' }), replies('S2', voteRequest('S1', 2)))).toEqual([
      false,
    ]);
    expect(unwritten(written('S2', { currentTerm: 3, votedFor: 'S3' }), replies('S2', voteRequest('S1', 2)))).toEqual([
      false,
    ]);
    expect(unwritten(replies('S2', voteRequest('S1', 2), false), replies('S2', voteRequest('S1', 2, true)))).toEqual(
      [],
    );
  });

  test('records a vote that changes within a term, except when a write completes', () => {
    const requestEvent: NodeEvent = { kind: 'message', from: 'S3', message: voteRequest('S3', 2) };
    expect(
      observe(
        threeServers,
        step('S1', requestEvent, candidate, { votedFor: 'S3' }),
        step('S1', requestEvent, candidate, { votedFor: null }),
      ).forgotten,
    ).toHaveLength(2);
    const others = [
      step('S1', requestEvent, candidate, { currentTerm: 3, votedFor: 'S3' }),
      step('S1', requestEvent, { currentTerm: 2 }, { votedFor: 'S3' }),
      step('S1', { kind: 'durable' }, candidate, { votedFor: 'S3' }),
    ];
    expect(observe(threeServers, ...others).forgotten).toEqual([]);
  });
});

test('ignores malformed messages', () => {
  const malformed = { kind: 'reply', from: 'S2', request: { type: 'RequestVote' }, reply: null } as const;
  expect(observe(threeServers, step('S1', malformed, candidate, {}))).toEqual({ granted: [], wins: [], forgotten: [] });
});
