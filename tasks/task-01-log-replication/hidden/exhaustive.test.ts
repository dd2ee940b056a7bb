// Tries every order of events between a leader and one follower. matchIndex must never count an entry that the follower
// lacks (MATCH-SOUND), decrease, or reach nextIndex (PROGRESS), and Raft's invariants for logs must hold. Some order
// must commit all entries, so that a leader that sends nothing fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, put, raftRules, test } from '#harness/suite';
import { heartbeats, oneFollower, putWithWrongTerm } from './models.ts';

test('updates an empty follower, regardless of message order', () =>
  explore({
    ...oneFollower,
    name: 'S1 has entry 1, S2 has nothing; one command; messages may be reordered, duplicated or lost',
    start: { S1: { currentTerm: 1, log: logOf(1) } },
    may: [{ do: 'ask', nodes: ['S1'], message: putWithWrongTerm, times: 1 }, heartbeats],
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'matchIndex.S2', is: 2 },
          { field: 'commitIndex', is: 2 },
        ],
        otherwise: 'S1 never reaches a state where matchIndex[S2] and commitIndex are both 2',
        rule: raftRules.replication,
      },
    ],
  }));

test('replicates two new entries, regardless of message order', () =>
  explore({
    ...oneFollower,
    name: 'two commands; messages may be reordered, duplicated or lost',
    start: { S1: { currentTerm: 1, log: logOf(1) }, S2: { currentTerm: 1, log: logOf(1) } },
    may: [
      { do: 'ask', nodes: ['S1'], message: putWithWrongTerm, times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      heartbeats,
    ],
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'matchIndex.S2', is: 3 },
          { field: 'commitIndex', is: 3 },
        ],
        otherwise: 'S1 never reaches a state where matchIndex[S2] and commitIndex are both 3',
        rule: raftRules.replication,
      },
    ],
  }));
