// Tries every order of events in elections among three or four servers. No order may elect two leaders in a term (ES)
// or a leader that lacks a committed entry (LC), or let a server vote twice in a term (ONE-VOTE). Some order must reach
// each model's goal, so that code that never elects anyone fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, put, raftRules, test } from '#harness/suite';
import { s1CanWin, s1LeadsTerm1, stale, twoEntriesOnS1 } from './models.ts';

test('never elects a server that is missing a committed entry', async () => {
  // S1's log can be longer than another's and yet end in an earlier term, so the length alone must not decide.
  await explore({
    name: 'S1 has two entries from term 1, and a command arrives in term 2; each message arrives immediately or is lost',
    servers: 3,
    network: 'immediate',
    setup: twoEntriesOnS1,
    may: [
      { do: 'fire', timer: 'election', when: [{ field: 'currentTerm', atMost: 2 }] },
      {
        do: 'ask',
        message: put('z'),
        when: [
          { field: 'role', is: 'leader' },
          { field: 'currentTerm', is: 2 },
        ],
        times: 1,
      },
    ],
    stale,
    goals: [
      {
        node: 'S2',
        when: [
          { field: 'role', is: 'leader' },
          { field: 'currentTerm', is: 2 },
        ],
        otherwise: 'S2 never becomes the leader of term 2',
        rule: raftRules.upToDate,
      },
    ],
    checkers: ['ES', 'LC', 'SMS'],
    statesMax: 200_000,
  });
  // All entries before the election are from term 1, so the length must decide.
  await explore({
    name: 'S1 leads term 1; two commands, and an election in term 2; each message arrives immediately or is lost',
    servers: 3,
    network: 'immediate',
    setup: s1LeadsTerm1,
    may: [
      { do: 'fire', timer: 'election', when: [{ field: 'currentTerm', atMost: 1 }] },
      { do: 'ask', message: put('x'), when: [{ field: 'role', is: 'leader' }], times: 1 },
      { do: 'ask', message: put('y'), when: [{ field: 'role', is: 'leader' }], times: 1 },
    ],
    stale,
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: 2 }],
        otherwise: 'S1 never reaches commitIndex 2',
        rule: raftRules.progress,
      },
    ],
    checkers: ['ES', 'LC', 'SMS'],
    statesMax: 200_000,
  });
});

test('elects at most one leader per term, regardless of message order', async () => {
  const checkers = ['DUR', 'ES', 'ONE-VOTE'] as const;
  // S2's vote decides the election, so S2 must remember it through a crash.
  await explore({
    name: 'S1 and S3 are candidates in the same term, and S2 may crash; messages may be reordered, duplicated or lost',
    servers: 3,
    start: { S1: { currentTerm: 1, votedFor: 'S1' }, S3: { currentTerm: 1, votedFor: 'S3' } },
    network: 'reordering',
    may: [
      { do: 'fire', nodes: ['S1', 'S3'], timer: 'election', when: [{ field: 'currentTerm', is: 1 }] },
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    stale,
    goals: s1CanWin,
    checkers,
    statesMax: 100_000,
  });
  // A vote for S1 in term 1 may arrive in term 2, where it must not count.
  await explore({
    name: 'S1 is a candidate in terms 1 and 2, and S3 in term 2; messages may be reordered, duplicated or lost',
    servers: 3,
    start: { S3: { currentTerm: 1, votedFor: 'S3' } },
    network: 'reordering',
    may: [
      { do: 'fire', nodes: ['S1'], timer: 'election', when: [{ field: 'currentTerm', atMost: 1 }] },
      { do: 'fire', nodes: ['S3'], timer: 'election', when: [{ field: 'currentTerm', is: 1 }] },
    ],
    stale,
    goals: s1CanWin,
    checkers,
    statesMax: 100_000,
  });
  // Each candidate can get half of the votes, which is not a majority.
  await explore({
    name: 'four servers; S1 and S3 are candidates in the same term; messages may be reordered, duplicated or lost',
    servers: 4,
    network: 'reordering',
    may: ['S1', 'S3'].map((node) => ({
      do: 'fire',
      nodes: [node],
      timer: 'election',
      when: [{ field: 'currentTerm', is: 0 }],
      times: 1,
    })),
    stale,
    goals: s1CanWin,
    checkers,
    statesMax: 100_000,
  });
});
