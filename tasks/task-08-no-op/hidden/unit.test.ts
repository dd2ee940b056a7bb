import {
  allHoldEntry1,
  logOf,
  plainProblem,
  raftRules,
  simulate,
  stepsWithin,
  table,
  tagged,
  test,
  wrong,
  type Row,
  type Scenario,
} from '#harness/suite';
import type { RaftState, Term } from '#tasks/task-08-no-op';
import { appendedEntries, appendsNoop, appendsOneEntry, both, noopOf, persistsState, type Log } from './judges.ts';

const rule = raftRules.firstEntry;

/** The state of S1 just after winning `currentTerm` in a five-server cluster. */
function newLeaderState(currentTerm: Term, log: Log, overrides: Partial<RaftState> = {}): Partial<RaftState> {
  const peers = ['S2', 'S3', 'S4', 'S5'];
  return {
    role: 'leader',
    leaderId: 'S1',
    currentTerm,
    votedFor: 'S1',
    votesGranted: ['S1', 'S2', 'S3'],
    log: [...log],
    nextIndex: Object.fromEntries(peers.map((peer) => [peer, log.length + 1])),
    matchIndex: Object.fromEntries(peers.map((peer) => [peer, 0])),
    ...overrides,
  };
}

const callOnElected = { call: 'onElected' } as const;

/** A dummy call, which changes the state and lets a waiting `onElected` continue. */
const stepDown = {
  call: 'parts.machine.newMachine',
  sets: { role: 'follower', leaderId: 'S2', currentTerm: 4, votedFor: null },
} as const;
const shownStepDown = [
  'onElected in term 3, with the log [1 2]',
  'S1 becomes a follower in term 4, before any timer fires',
];

function winRow(name: string, term: Term, log: Log, because: string, overrides: Partial<RaftState> = {}): Row {
  return {
    name,
    state: newLeaderState(term, log, overrides),
    calls: [callOnElected],
    check: both(appendsOneEntry(term, log), persistsState),
    because,
    explains: ['log-rewritten', 'no-entry', 'several-entries', 'entry-term'],
  };
}

const { elect, until } = stepsWithin(1500);

/** A row shows that the code persists, but not what. A single server commits only what is on its own disk. */
const noopReachesDisk: Scenario = {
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
};

test("appends and persists one entry with the leader's current term", async () => {
  await table({
    rule,
    rows: [
      winRow(
        'the log has terms [1 2 2], and entry 1 is committed; S1 wins term 3',
        3,
        logOf(1, 2, 2),
        'Entries 2 and 3 can only be committed together with an entry of term 3, so the leader appends a no-op as entry 4.',
        {
          commitIndex: 1,
          lastApplied: 1,
        },
      ),
      winRow('an empty log; S1 wins term 1', 1, [], 'The first leader also appends a no-op, as entry 1 of term 1.'),
      winRow(
        'everything is committed already; S1 wins term 4',
        4,
        logOf(1, 2, 2),
        'Even if all earlier entries are committed, the leader needs an entry from its own term before it can serve reads.',
        {
          commitIndex: 3,
          lastApplied: 3,
        },
      ),
      winRow(
        'the log ends with the no-op of another leader; S1 wins term 10',
        10,
        [...logOf(1, 2), noopOf(9)],
        "The no-op from term 9 doesn't count in term 10. Each leader needs a no-op from its own term.",
      ),
      winRow(
        'the last entry is from term 1; S1 wins term 9',
        9,
        logOf(1, 1),
        "The no-op gets the leader's current term, regardless of the last term in the log.",
      ),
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
        check: both(appendsOneEntry(2, logOf(1)), persistsState),
        because: 'A single-server cluster also needs a no-op to commit entries from earlier terms.',
        explains: ['no-entry'],
      },
    ],
  });
  await simulate({ scenario: noopReachesDisk, checkers: ['MAJORITY'], seeds: 1 });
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

function commitUnchangedRow(name: string, term: Term, log: Log, commitIndex: number, because: string): Row {
  return {
    name,
    state: newLeaderState(term, log, { commitIndex, lastApplied: commitIndex }),
    calls: [callOnElected],
    leaves: { commitIndex, lastApplied: commitIndex },
    check: (outcomes) =>
      outcomes.some(({ effects }) => effects.some(({ kind }) => kind === 'apply'))
        ? {
            kind: 'applied',
            message: 'it applied an entry, although nothing new is committed',
            wrong: wrong.action('apply'),
          }
        : appendsOneEntry(term, log)(outcomes),
    explains: ['state', 'applied'],
    because,
  };
}

test('appends its no-op without committing or applying anything', () =>
  table({
    rule: raftRules.commitment,
    rows: [
      commitUnchangedRow(
        'the log has terms [1 2 2], and entry 1 is committed',
        3,
        logOf(1, 2, 2),
        1,
        "Winning an election doesn't commit entries 2 and 3: S1 may crash before any other server has them.",
      ),
      commitUnchangedRow(
        'nothing is known to be committed',
        4,
        logOf(1, 2),
        0,
        'Only the commit rule advances commitIndex, after a majority has stored the no-op.',
      ),
      commitUnchangedRow(
        'everything but the no-op is committed',
        5,
        logOf(1, 2, 2),
        3,
        'Only the leader has the no-op so far, so it is not committed.',
      ),
      commitUnchangedRow('an empty log', 1, [], 0, 'Only the leader has the no-op so far, so it is not committed.'),
    ],
  }));

function readRow(name: string, state: Partial<RaftState>, returns: boolean, because: string): Row {
  return { name, state, calls: [{ call: 'canServeRead' }], returns, because };
}

/** Builds a row that calls `onElected`, applies `sets` to the state, and checks `canServeRead`. */
function readAfterWinRow(
  name: string,
  state: Partial<RaftState>,
  sets: Partial<RaftState>,
  returns: boolean,
  because: string,
): Row {
  const { commitIndex = 0, lastApplied = 0 } = { ...state, ...sets };
  return {
    name,
    state,
    calls: [callOnElected, { call: 'canServeRead', sets }],
    returns,
    leaves: { commitIndex, lastApplied },
    explains: ['result'],
    because,
  };
}

/**
 * Builds a row that checks `canServeRead` without waiting for `onElected` to finish. At that point the solution may
 * have updated its state, but not yet appended its no-op.
 */
function immediateReadRow(name: string, state: Partial<RaftState>, because: string): Row {
  return {
    name,
    state,
    calls: [{ ...callOnElected, mayWait: true, timers: 0 }, { call: 'canServeRead' }],
    returns: false,
    because,
  };
}

/** A log of `length` entries of term 2. */
const logOfLength = (length: number): Log => logOf(...Array<Term>(length).fill(2));

const whyReadIsSafe =
  'An entry from the current term 3 is committed, so commitIndex covers all earlier commits and the leader may serve reads.';

const whyReadIsUnsafe =
  "A leader can't serve reads until it commits an entry from its own term. Until then, its commitIndex may miss entries that an earlier leader committed.";

test('serves reads exactly when its commitIndex is known to be complete', () =>
  table({
    rule: raftRules.readAfterCommit,
    rows: [
      immediateReadRow(
        'S1 has just won term 3, and its commitIndex is 1',
        newLeaderState(3, logOf(1, 2, 2), { commitIndex: 1, lastApplied: 1 }),
        whyReadIsUnsafe,
      ),
      readAfterWinRow(
        'the no-op is in the log, but not committed yet',
        newLeaderState(3, logOf(1, 2, 2), { commitIndex: 1, lastApplied: 1 }),
        {},
        false,
        whyReadIsUnsafe,
      ),
      readAfterWinRow(
        'all entries of earlier terms are known to be committed',
        newLeaderState(3, logOf(1, 2, 2), { commitIndex: 3, lastApplied: 3 }),
        {},
        false,
        "A leader can't serve reads until it commits an entry from its own term, even if all earlier entries are committed.",
      ),
      readAfterWinRow(
        'nine of ten entries of earlier terms are known to be committed',
        newLeaderState(3, logOfLength(10), { commitIndex: 9, lastApplied: 9 }),
        {},
        false,
        whyReadIsUnsafe,
      ),
      readAfterWinRow(
        'the log was empty at the election, and nothing is committed',
        newLeaderState(1, []),
        {},
        false,
        'No entry from term 1 is committed yet, so the leader must not serve reads.',
      ),
      readAfterWinRow(
        'only one follower has confirmed the no-op, which is not a majority of five',
        newLeaderState(3, logOf(1, 2)),
        { matchIndex: { S2: 3, S3: 0, S4: 0, S5: 0 }, commitIndex: 1, lastApplied: 1 },
        false,
        whyReadIsUnsafe,
      ),
      immediateReadRow(
        'S1 leads term 5, and its last committed entry is the no-op of term 4',
        newLeaderState(5, [...logOf(1, 2), noopOf(4)], { commitIndex: 3, lastApplied: 3 }),
        "Reads require a committed entry from the current term 5. The no-op from term 4 doesn't count.",
      ),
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
      readAfterWinRow(
        'the no-op is committed',
        newLeaderState(3, logOfLength(9), { commitIndex: 1, lastApplied: 1 }),
        { commitIndex: 10, lastApplied: 10 },
        true,
        whyReadIsSafe,
      ),
      readAfterWinRow(
        'the no-op is committed, but a later client command is not',
        newLeaderState(3, logOf(1, 2)),
        { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 3, lastApplied: 3 },
        true,
        whyReadIsSafe,
      ),
      readAfterWinRow(
        'the no-op is the only entry, and it is committed',
        newLeaderState(3, []),
        { commitIndex: 1, lastApplied: 1 },
        true,
        whyReadIsSafe,
      ),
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
      readAfterWinRow(
        'the no-op and a later client command are committed',
        newLeaderState(3, logOf(1, 2)),
        { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 4, lastApplied: 4 },
        true,
        whyReadIsSafe,
      ),
    ],
  }));

test('serves reads only as the leader', () =>
  table({
    rule: raftRules.leaderReads,
    rows: [
      readAfterWinRow(
        'the leader has committed and applied its whole log',
        newLeaderState(3, logOf(1, 2)),
        { commitIndex: 3, lastApplied: 3 },
        true,
        'This server is the leader, so it serves the read.',
      ),
      tagged(
        'not-leader',
        readRow(
          'a follower in term 3, with an entry of term 3 committed',
          { role: 'follower', leaderId: 'S2', currentTerm: 3, log: logOf(1, 2, 3), commitIndex: 3, lastApplied: 3 },
          false,
          "Only a leader may serve reads, because a follower's commitIndex may be behind.",
        ),
      ),
      tagged(
        'not-leader',
        readRow(
          'a candidate in term 4, with an entry of term 3 committed',
          { role: 'candidate', currentTerm: 4, votedFor: 'S1', log: logOf(1, 2, 3), commitIndex: 3, lastApplied: 3 },
          false,
          'Only a leader may serve reads, and this server is a candidate.',
        ),
      ),
      tagged(
        'not-leader',
        readRow(
          'a new server with an empty state',
          {},
          false,
          'Only a leader may serve reads, and a new server is a follower.',
        ),
      ),
      readAfterWinRow(
        "the leader has committed its no-op, and a client's command is not committed yet",
        newLeaderState(3, logOf(1, 2)),
        { log: [...logOf(1, 2), noopOf(3), ...logOf(3)], commitIndex: 3, lastApplied: 3 },
        true,
        'This server is the leader, so it serves the read. A read need not wait for a command that is still in progress.',
      ),
    ],
  }));
