// Tries every order of events between a leader and a follower that may crash twice. In no order may the follower
// confirm what is not on its disk (DUR, MATCH-SOUND), or break Raft's invariants for logs and commits. Some order must
// reach each model's goal, so that a follower that rejects everything fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, put, raftRules, test } from '#harness/suite';
import { appendFromLog } from './calls.ts';

const checkers = ['MATCH-SOUND', 'DUR', 'COMMIT-MONO', 'LM', 'MAJORITY', 'LC', 'SMS'] as const;

test('keeps acknowledged entries, regardless of message order', () =>
  explore({
    name: 'two commands in term 3 and a stale message from term 2; messages may be reordered, duplicated or lost',
    servers: 3,
    start: {
      S1: { currentTerm: 2, votedFor: 'S1', log: logOf(1) },
      S2: { currentTerm: 1, log: logOf(1) },
      S3: { currentTerm: 2, votedFor: 'S1', log: logOf(1) },
    },
    network: 'reordering',
    // S1 wins term 3 with the vote of S3, which then crashes. S2 has received no messages.
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S3'] },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat' },
      // S1 sent these entries as the leader of term 2, and crashed before it persisted them.
      {
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 1 }),
      },
      { do: 'crash', nodes: ['S2'], times: 2 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: 3 }],
        otherwise: 'S1 never reaches commitIndex 3, for which S2 must confirm entries 2 and 3',
        rule: raftRules.conflicts,
      },
    ],
    checkers,
    statesMax: 50_000,
  }));

test('replaces conflicting entries, regardless of message order', () =>
  explore({
    name: 'S1 and S3 commit three entries, then S3 crashes; S2 has two conflicting entries; messages may be reordered, duplicated or lost',
    servers: 3,
    start: {
      S1: { currentTerm: 2, votedFor: 'S1', log: logOf(1, 1) },
      S2: { currentTerm: 2, votedFor: 'S2', log: logOf(1, 2, 2) },
      S3: { currentTerm: 2, votedFor: 'S1', log: logOf(1, 1) },
    },
    network: 'reordering',
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S3'] },
      { do: 'ask', node: 'S1', message: put('x') },
      { do: 'fire', node: 'S1', timer: 'heartbeat' },
      { do: 'deliver', among: ['S1', 'S3'] },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat' },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      // A leader may probe for the last matching index without sending entries (thesis §3.5).
      {
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: appendFromLog(logOf(1, 1), { term: 3, prevLogIndex: 1, leaderCommit: 3 }),
      },
      { do: 'crash', nodes: ['S2'], times: 2 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S2',
        when: [{ field: 'commitIndex', is: 4 }],
        otherwise: "S2 never reaches commitIndex 4, for which it must store S1's four entries",
        rule: raftRules.conflicts,
      },
    ],
    checkers,
    statesMax: 50_000,
  }));
