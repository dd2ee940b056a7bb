// Calls onElected and canServeRead directly. A new leader must append and persist exactly one no-op in each of its
// terms, and commit nothing by doing so. It may serve reads only once an entry of its own term is committed (Raft §8).

import { allHoldEntry1, allOf, logOf, plainProblem, raftRules, simulate, table, test, wrong } from '#harness/suite';
import { callOnElected, logOfLength, newLeaderState, noopOf, stepDown } from './calls.ts';
import { appendedEntries, appendsNoop, appendsOneEntry, persistsState } from './checks.ts';
import { commitUnchangedRow, immediateReadRow, readAfterWinRow, readRow, winRow } from './rows.ts';
import { elect, until } from './scenarios.ts';

const rule = raftRules.firstEntry;

const whyReadIsSafe =
  'An entry from the current term 3 is committed, so commitIndex covers all earlier commits and the leader may serve reads.';
const whyReadIsUnsafe =
  "A leader can't serve reads until it commits an entry from its own term. Until then, its commitIndex may miss entries that an earlier leader committed.";

test("appends and persists one entry with the leader's current term", async () => {
  const shownStepDown = [
    'onElected in term 3, with the log [1 2]',
    'S1 becomes a follower in term 4, before any timer fires',
  ];
  // Every win needs its own entry, whatever the log holds. A server that has stepped down must append none.
  await table({
    rule,
    rows: [
      winRow({
        name: 'the log has terms [1 2 2], and entry 1 is committed; S1 wins term 3',
        term: 3,
        log: logOf(1, 2, 2),
        commitIndex: 1,
        because:
          'Entries 2 and 3 can only be committed together with an entry of term 3, so the leader appends a no-op as entry 4.',
      }),
      winRow({
        name: 'an empty log; S1 wins term 1',
        term: 1,
        log: [],
        because: 'The first leader also appends a no-op, as entry 1 of term 1.',
      }),
      winRow({
        name: 'everything is committed already; S1 wins term 4',
        term: 4,
        log: logOf(1, 2, 2),
        commitIndex: 3,
        because:
          'Even if all earlier entries are committed, the leader needs an entry from its own term before it can serve reads.',
      }),
      winRow({
        name: 'the log ends with the no-op of another leader; S1 wins term 10',
        term: 10,
        log: [...logOf(1, 2), noopOf(9)],
        because: "The no-op from term 9 doesn't count in term 10. Each leader needs a no-op from its own term.",
      }),
      winRow({
        name: 'the last entry is from term 1; S1 wins term 9',
        term: 9,
        log: logOf(1, 1),
        because: "The no-op gets the leader's current term, regardless of the last term in the log.",
      }),
      {
        name: 'S1 wins term 3, and later wins term 6',
        state: newLeaderState(3, logOf(1, 2)),
        calls: [callOnElected, { call: 'onElected', sets: newLeaderState(6, logOf(1, 2, 4)) }],
        check: appendsOneEntry(6, logOf(1, 2, 4)),
        because: 'A server must append one no-op every time it wins an election.',
        explains: ['no-entry', 'several-entries'],
      },
      {
        name: 'S1 wins term 3, and immediately steps down in term 4',
        shown: shownStepDown,
        state: newLeaderState(3, logOf(1, 2)),
        calls: [{ ...callOnElected, mayWait: true, timers: 0 }, stepDown],
        check: (outcomes) =>
          appendedEntries(outcomes[0]?.state.log ?? [], outcomes).length === 0
            ? undefined
            : plainProblem('it appended an entry as a follower in term 4', wrong.state('log')),
        because:
          'Only a leader creates entries. If your code waits before appending, check afterwards that this server is still the leader.',
      },
      {
        name: 'S1 wins term 3, immediately steps down in term 4, and wins term 5',
        shown: [...shownStepDown, 'onElected in term 5, with the log [1 2 4]'],
        state: newLeaderState(3, logOf(1, 2)),
        calls: [
          { ...callOnElected, mayWait: true, timers: 0 },
          stepDown,
          { ...callOnElected, sets: newLeaderState(5, logOf(1, 2, 4)) },
        ],
        check: appendsOneEntry(5, logOf(1, 2, 4)),
        because: 'The leader of term 5 must append one no-op of that term, whatever became of its no-op for term 3.',
      },
      {
        name: 'a cluster of one; S1 wins term 2',
        servers: ['S1'],
        state: { role: 'leader', currentTerm: 2, votedFor: 'S1', votesGranted: ['S1'], log: logOf(1) },
        calls: [callOnElected],
        check: allOf(appendsOneEntry(2, logOf(1)), persistsState),
        because: 'A single-server cluster also needs a no-op to commit entries from earlier terms.',
        explains: ['no-entry'],
      },
    ],
  });
  // A row shows that the code persists, but not what. A single server commits only what is on its own disk (MAJORITY).
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1']),
      name: 'a cluster of one; S1 wins term 2, and no client sends a command',
      script: [
        ...elect('S1', 2),
        until(
          [{ node: 'S1', field: 'commitIndex', atLeast: 2 }],
          'S1 must append its no-op and then persist the log: an entry can be committed only once it is on disk',
          rule,
        ),
      ],
    },
    checkers: ['MAJORITY'],
    seeds: 1,
  });
});

test('appends a no-op that changes no key and opens no session', () =>
  table({
    rule,
    rows: [[2, logOf(1)] as const, [1, []] as const, [7, logOf(1, 3, 6, 6)] as const].map(([term, log]) => ({
      name: `S1 wins term ${term} with ${log.length} entries`,
      state: newLeaderState(term, log),
      calls: [callOnElected],
      check: appendsNoop(log),
      because: 'The no-op\'s command has op "noop". It changes no key and opens no session.',
      explains: ['not-a-no-op'],
    })),
  }));

test('appends only one no-op per term when more votes arrive', () =>
  table({
    rule,
    rows: [
      {
        name: 'the fourth and fifth votes arrive after S1 has become leader',
        state: newLeaderState(3, logOf(1, 2, 2)),
        calls: [callOnElected, callOnElected, callOnElected],
        check: appendsOneEntry(3, logOf(1, 2, 2)),
        because: 'A leader must append exactly one no-op per term, however many votes arrive.',
        explains: ['no-entry', 'several-entries'],
      },
      {
        name: 'the log is empty, and two more votes arrive after the win',
        state: newLeaderState(1, []),
        calls: [callOnElected, callOnElected, callOnElected],
        check: appendsOneEntry(1, []),
        because: 'A leader must append exactly one no-op per term, however many votes arrive.',
        explains: ['no-entry', 'several-entries'],
      },
      {
        name: 'another vote arrives after the no-op is committed',
        state: newLeaderState(3, logOf(1, 2, 2), { commitIndex: 1 }),
        calls: [callOnElected, { call: 'onElected', sets: { commitIndex: 4, lastApplied: 4 } }],
        check: appendsOneEntry(3, logOf(1, 2, 2)),
        because:
          'A leader must append exactly one no-op per term, even if a vote arrives after that no-op is committed.',
        explains: ['no-entry', 'several-entries'],
      },
      {
        name: "another vote arrives after a client's command was appended after the no-op",
        state: newLeaderState(3, logOf(1, 2)),
        calls: [
          callOnElected,
          {
            call: 'onElected',
            sets: { log: [...logOf(1, 2), noopOf(3), { term: 3, command: { op: 'put', key: 'x', value: 1 } }] },
          },
        ],
        check: appendsOneEntry(3, [...logOf(1, 2), noopOf(3)]),
        because:
          "The no-op of term 3 is no longer the last entry, but it is still in the log. Don't append a second no-op.",
        explains: ['several-entries'],
      },
    ],
  }));

test('appends its no-op without committing or applying anything', () =>
  table({
    rule: raftRules.commitment,
    rows: [
      commitUnchangedRow({
        name: 'the log has terms [1 2 2], and entry 1 is committed',
        term: 3,
        log: logOf(1, 2, 2),
        commitIndex: 1,
        because: "Winning an election doesn't commit entries 2 and 3: S1 may crash before any other server has them.",
      }),
      commitUnchangedRow({
        name: 'nothing is known to be committed',
        term: 4,
        log: logOf(1, 2),
        commitIndex: 0,
        because: 'Only the commit rule advances commitIndex, after a majority has stored the no-op.',
      }),
      commitUnchangedRow({
        name: 'everything but the no-op is committed',
        term: 5,
        log: logOf(1, 2, 2),
        commitIndex: 3,
        because: 'Only the leader has the no-op so far, so it is not committed.',
      }),
      commitUnchangedRow({
        name: 'an empty log',
        term: 1,
        log: [],
        commitIndex: 0,
        because: 'Only the leader has the no-op so far, so it is not committed.',
      }),
    ],
  }));

test('serves reads exactly when its commitIndex is known to be complete', () =>
  table({
    rule: raftRules.readAfterCommit,
    rows: [
      // No entry of the current term is committed yet, so the leader must refuse.
      immediateReadRow({
        name: 'S1 has just won term 3, and its commitIndex is 1',
        state: newLeaderState(3, logOf(1, 2, 2), { commitIndex: 1, lastApplied: 1 }),
        returns: false,
        because: whyReadIsUnsafe,
      }),
      readAfterWinRow({
        name: 'the no-op is in the log, but not committed yet',
        state: newLeaderState(3, logOf(1, 2, 2), { commitIndex: 1, lastApplied: 1 }),
        returns: false,
        because: whyReadIsUnsafe,
      }),
      readAfterWinRow({
        name: 'all entries of earlier terms are known to be committed',
        state: newLeaderState(3, logOf(1, 2, 2), { commitIndex: 3, lastApplied: 3 }),
        returns: false,
        because:
          "A leader can't serve reads until it commits an entry from its own term, even if all earlier entries are committed.",
      }),
      readAfterWinRow({
        name: 'nine of ten entries of earlier terms are known to be committed',
        state: newLeaderState(3, logOfLength(10), { commitIndex: 9, lastApplied: 9 }),
        returns: false,
        because: whyReadIsUnsafe,
      }),
      readAfterWinRow({
        name: 'the log was empty at the election, and nothing is committed',
        state: newLeaderState(1, []),
        returns: false,
        because: 'No entry from term 1 is committed yet, so the leader must not serve reads.',
      }),
      readAfterWinRow({
        name: 'only one follower has confirmed the no-op, which is not a majority of five',
        state: newLeaderState(3, logOf(1, 2)),
        meanwhile: { matchIndex: { S2: 3, S3: 0, S4: 0, S5: 0 }, commitIndex: 1, lastApplied: 1 },
        returns: false,
        because: whyReadIsUnsafe,
      }),
      immediateReadRow({
        name: 'S1 leads term 5, and its last committed entry is the no-op of term 4',
        state: newLeaderState(5, [...logOf(1, 2), noopOf(4)], { commitIndex: 3, lastApplied: 3 }),
        returns: false,
        because: "Reads require a committed entry from the current term 5. The no-op from term 4 doesn't count.",
      }),
      {
        name: 'S1 committed its no-op of term 3, and has just won term 5',
        state: newLeaderState(3, logOf(1, 2)),
        calls: [
          callOnElected,
          { call: 'canServeRead', sets: { commitIndex: 3, lastApplied: 3 } },
          {
            ...callOnElected,
            sets: newLeaderState(5, [...logOf(1, 2), noopOf(3), noopOf(4)]),
            mayWait: true,
            timers: 0,
          },
          { call: 'canServeRead' },
        ],
        returns: false,
        because:
          'The leader of term 4 may have committed entry 4. This server must commit an entry in term 5 before it serves reads again.',
      },
      // The no-op is committed, so the leader must serve reads, whatever follows it.
      readAfterWinRow({
        name: 'the no-op is committed',
        state: newLeaderState(3, logOfLength(9), { commitIndex: 1, lastApplied: 1 }),
        meanwhile: { commitIndex: 10, lastApplied: 10 },
        returns: true,
        because: whyReadIsSafe,
      }),
      readAfterWinRow({
        name: 'the no-op is committed, but a later client command is not',
        state: newLeaderState(3, logOf(1, 2)),
        meanwhile: { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 3, lastApplied: 3 },
        returns: true,
        because: whyReadIsSafe,
      }),
      readAfterWinRow({
        name: 'the no-op is the only entry, and it is committed',
        state: newLeaderState(3, []),
        meanwhile: { commitIndex: 1, lastApplied: 1 },
        returns: true,
        because: whyReadIsSafe,
      }),
      {
        name: 'another vote arrives after the no-op is committed',
        state: newLeaderState(3, logOf(1, 2)),
        calls: [
          callOnElected,
          { call: 'onElected', sets: { commitIndex: 3, lastApplied: 3 } },
          { call: 'canServeRead' },
        ],
        returns: true,
        because: whyReadIsSafe,
      },
      {
        name: 'S1 steps down and is re-elected in term 6',
        state: newLeaderState(3, logOf(1, 2)),
        calls: [
          callOnElected,
          { call: 'onElected', sets: newLeaderState(6, logOf(1, 2, 3, 5), { commitIndex: 3 }) },
          { call: 'canServeRead', sets: { commitIndex: 5, lastApplied: 5 } },
        ],
        returns: true,
        because: 'The no-op of term 6 is committed, so the leader may serve reads.',
      },
      readAfterWinRow({
        name: 'the no-op and a later client command are committed',
        state: newLeaderState(3, logOf(1, 2)),
        meanwhile: { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 4, lastApplied: 4 },
        returns: true,
        because: whyReadIsSafe,
      }),
    ],
  }));

test('serves reads only as the leader', () =>
  table({
    rule: raftRules.leaderReads,
    rows: [
      readAfterWinRow({
        name: 'the leader has committed and applied its whole log',
        state: newLeaderState(3, logOf(1, 2)),
        meanwhile: { commitIndex: 3, lastApplied: 3 },
        returns: true,
        because: 'This server is the leader, so it serves the read.',
      }),
      readRow({
        name: 'a follower in term 3, with an entry of term 3 committed',
        tags: ['not-leader'],
        state: {
          role: 'follower',
          leaderId: 'S2',
          currentTerm: 3,
          log: logOf(1, 2, 3),
          commitIndex: 3,
          lastApplied: 3,
        },
        returns: false,
        because: "Only a leader may serve reads, because a follower's commitIndex may be behind.",
      }),
      readRow({
        name: 'a candidate in term 4, with an entry of term 3 committed',
        tags: ['not-leader'],
        state: {
          role: 'candidate',
          currentTerm: 4,
          votedFor: 'S1',
          log: logOf(1, 2, 3),
          commitIndex: 3,
          lastApplied: 3,
        },
        returns: false,
        because: 'Only a leader may serve reads, and this server is a candidate.',
      }),
      readRow({
        name: 'a new server with an empty state',
        tags: ['not-leader'],
        state: {},
        returns: false,
        because: 'Only a leader may serve reads, and a new server is a follower.',
      }),
      readAfterWinRow({
        name: "the leader has committed its no-op, and a client's command is not committed yet",
        state: newLeaderState(3, logOf(1, 2)),
        meanwhile: { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 3, lastApplied: 3 },
        returns: true,
        because:
          'This server is the leader, so it serves the read. A read need not wait for a command that is still in progress.',
      }),
    ],
  }));
