import {
  allOf,
  checkFields,
  figure7,
  logOf,
  plainProblem,
  raftRules,
  results,
  table,
  tagged,
  test,
  wrong,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type {
  AppendEntries,
  AppendEntriesReply,
  Index,
  LogEntry,
  NodeId,
  RaftState,
  Term,
} from '#tasks/task-01-log-replication';
import { findMessageProblem, isSameEntry, messagesOf } from './messages.ts';

// A solution may track its in-flight requests. So every row starts with `becomeLeader`, and delivers replies only to
// requests that every correct leader must have sent by then.

type Log = readonly LogEntry[];
type Call = Row['calls'][number];
type Check = NonNullable<Row['check']>;
type Outcomes = readonly CallOutcome[];

const put = (key: string): object => ({ op: 'put', key, value: key });

const becomeLeader: Call = { call: 'becomeLeader' };
/** The call that the server makes on every heartbeat. */
const heartbeat: Call = { call: 'makeAppendEntries', with: 'S2' };
const clientPut = (key: string, extra: object = {}): Call => ({
  call: 'onClientCommand',
  with: { command: put(key), ...extra },
});

/** Builds an AppendEntries from S1. `log` supplies prevLogTerm. */
function appendEntries(term: Term, log: Log, prevLogIndex: Index, entries: Log = []): AppendEntries {
  return {
    type: 'AppendEntries',
    term,
    leaderId: 'S1',
    prevLogIndex,
    prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
    entries,
    leaderCommit: 0,
  };
}

function replyTo(request: AppendEntries, success: boolean, extra: Partial<AppendEntriesReply> = {}): Call {
  return {
    call: 'onAppendEntriesReply',
    with: { from: 'S2', request, reply: { term: request.term, success, ...extra } },
  };
}

interface Example {
  readonly name: string;
  readonly log: Log;
  readonly term: Term;
  /** Additional state of S1 before it becomes leader. */
  readonly extraState?: Partial<RaftState>;
  readonly servers?: readonly NodeId[];
  /** The calls that follow `becomeLeader`. */
  readonly calls: readonly Call[];
  readonly leaves?: Partial<RaftState>;
  readonly checks?: readonly Check[];
  readonly because: string;
}

/** The reasons for `wellFormed`, which rows about other rules check too. */
const messageReasons = {
  'malformed-message': "Every AppendEntries has the leader's currentTerm, id and commitIndex, and an array of entries.",
  'prev-index-outside-log': "prevLogIndex is the index of an entry in the leader's log as it is now, or 0.",
  'wrong-prev-term': 'prevLogTerm is the term of the entry at prevLogIndex, or 0 at the start of the log.',
  'wrong-entries':
    "A message may carry only some of the missing entries, but they must follow prevLogIndex in the leader's log.",
};

/** Builds a row that calls `becomeLeader` on S1 and then the example's calls. */
function row({
  name,
  log,
  term,
  extraState,
  servers = ['S1', 'S2', 'S3'],
  calls,
  leaves,
  checks = [],
  because,
}: Example): Row {
  return {
    name,
    self: 'S1',
    servers,
    state: { role: 'leader', currentTerm: term, votedFor: 'S1', log: [...log], ...extraState },
    calls: [becomeLeader, ...calls],
    ...(leaves && { leaves }),
    check: allOf(...checks),
    because,
    reasons: messageReasons,
  };
}

const wellFormed: Check = (outcomes) => {
  for (const [i, outcome] of outcomes.entries()) {
    for (const message of messagesOf(outcome)) {
      const problem = findMessageProblem(message, outcome);
      if (problem) return { ...problem, kind: problem.kind || 'malformed-message', callNumber: i + 1 };
    }
  }
  return undefined;
};

/** Returns S1's final matchIndex for a peer. A missing value counts as 0. */
const finalMatchIndex = (outcomes: Outcomes, peer = 'S2'): Index => outcomes.at(-1)?.state.matchIndex?.[peer] ?? 0;
const finalNextIndex = (outcomes: Outcomes, peer = 'S2'): Index | undefined => outcomes.at(-1)?.state.nextIndex?.[peer];

const matchIndexIs =
  (index: Index): Check =>
  (outcomes) => {
    const actual = finalMatchIndex(outcomes);
    return actual === index
      ? undefined
      : {
          kind: 'match-index',
          message: `matchIndex[S2] is ${actual}, but it should be ${index}`,
          details: { actual, expected: index },
          wrong: wrong.state('matchIndex', 'S2'),
        };
  };

const matchIndexAtMost =
  (index: Index): Check =>
  (outcomes) =>
    finalMatchIndex(outcomes) > index ? matchIndexIs(index)(outcomes) : undefined;

/** Requires the last call to leave the peer's matchIndex unchanged. */
const matchIndexStays =
  (peer = 'S2'): Check =>
  (outcomes) => {
    const before = finalMatchIndex(outcomes.slice(0, -1), peer);
    const after = finalMatchIndex(outcomes, peer);
    return before === after
      ? undefined
      : {
          kind: 'match-index-changed',
          message: `matchIndex[${peer}] changed from ${before} to ${after}, but it should stay the same`,
          details: {
            before,
            after,
          },
          wrong: wrong.state('matchIndex', peer),
        };
  };

/** Requires the heartbeat that the last call returned to have a prevLogIndex in the inclusive range. */
const prevIndexBetween =
  (min: Index, max: Index): Check =>
  (outcomes) => {
    const prevLogIndex = (outcomes.at(-1)?.result as AppendEntries | undefined)?.prevLogIndex ?? NaN;
    if (prevLogIndex >= min && prevLogIndex <= max) return undefined;
    return {
      kind: 'prev-index',
      message: `the next message to S2 has prevLogIndex ${prevLogIndex}; expected ${min === max ? min : `${min} to ${max}`}`,
      details: { actual: prevLogIndex },
      wrong: wrong.result('prevLogIndex'),
    };
  };

/**
 * Requires a message from the last `callCount` calls to have a prevLogIndex in the inclusive range. The first of these
 * calls delivers the rejection. Any of the messages counts, because a pipelining leader's next message starts after its
 * in-flight entries (thesis §10.2.2).
 */
const probesBetween =
  (min: Index, max: Index, callCount = 2): Check =>
  (outcomes) => {
    const probes = outcomes.slice(-callCount).flatMap(messagesOf);
    return probes.some(({ prevLogIndex }) => prevLogIndex >= min && prevLogIndex <= max)
      ? undefined
      : prevIndexBetween(min, max)(outcomes);
  };

const LARGE_VALUE_LENGTH = 100_000;

const sendsEntry =
  (index: Index): Check =>
  (outcomes) => {
    const carries = ({ prevLogIndex, entries }: AppendEntries): boolean =>
      prevLogIndex < index && index <= prevLogIndex + entries.length;
    return outcomes.flatMap(messagesOf).some(carries)
      ? undefined
      : plainProblem(`no message carries entry ${index}`, wrong.result('entries'));
  };

/** Requires matchIndex 0 for every peer, and nextIndex (if set) just past the end of the log. */
const progressIsReset: Check = (outcomes) => {
  const expected = (outcomes.at(-1)?.state.log.length ?? 0) + 1;
  for (const peer of ['S2', 'S3']) {
    const match = finalMatchIndex(outcomes, peer);
    if (match !== 0)
      return {
        kind: 'match-index',
        message: `matchIndex[${peer}] is ${match}, but it should be 0`,
        details: { actual: match, expected: 0 },
        wrong: wrong.state('matchIndex', peer),
      };
    const next = finalNextIndex(outcomes, peer) ?? expected;
    if (next !== expected)
      return {
        kind: 'next-index',
        message: `nextIndex[${peer}] is ${next}, but it should be ${expected}`,
        wrong: wrong.state('nextIndex', peer),
      };
  }
  return undefined;
};

const logInTerm2 = logOf(1, 2, 2, 2, 2);
const logInTerm4 = logOf(1, 3);

/**
 * Builds a row in which S1 is the leader for the second time. Catches per-follower data that a solution fails to reset,
 * in any field. In S1's first term as leader, S2 acknowledged five entries and S1 sent it a sixth.
 */
function reelectedRow(example: Pick<Example, 'name' | 'calls' | 'checks' | 'because'>): Row {
  const firstTermCalls = [heartbeat, replyTo(appendEntries(2, logInTerm2, 5), true), clientPut('w'), heartbeat];
  const reelection: Call = { ...becomeLeader, sets: { role: 'leader', currentTerm: 4, log: [...logInTerm4] } };
  return row({
    ...example,
    name: `S1 led term 2, lost its entries from that term, and now leads term 4; ${example.name}`,
    log: logInTerm2,
    term: 2,
    calls: [...firstTermCalls, reelection, heartbeat, ...example.calls],
  });
}

test('resets nextIndex and matchIndex after every election', () =>
  table({
    rule: raftRules.leaderStart,
    rows: [
      row({
        name: 'a log of three entries',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [],
        checks: [progressIsReset],
        because:
          'A new leader sets nextIndex to its last index + 1, and matchIndex to 0 because no follower has confirmed anything yet.',
      }),
      row({
        name: 'an empty log',
        log: [],
        term: 1,
        calls: [],
        checks: [progressIsReset],
        because: 'With an empty log, nextIndex starts at 1 and matchIndex at 0.',
      }),
      row({
        name: 'this server was the leader in an earlier term',
        log: logOf(1, 1, 2),
        term: 5,
        extraState: { nextIndex: { S2: 9, S3: 2 }, matchIndex: { S2: 8, S3: 1 } },
        calls: [],
        checks: [progressIsReset],
        because:
          "Reset nextIndex and matchIndex after every election: another leader may have truncated the followers' logs.",
      }),
      row({
        name: 'this server knows that two entries are committed',
        log: logOf(1, 1, 2),
        term: 3,
        extraState: { commitIndex: 2 },
        calls: [],
        checks: [progressIsReset],
        because:
          'A committed entry is on a majority, but not necessarily on every follower, so matchIndex still starts at 0.',
      }),
      {
        ...row({
          name: 'this server was the leader in an earlier term, and its disk is slow',
          log: logOf(1, 1, 2),
          term: 5,
          extraState: { nextIndex: { S2: 3, S3: 2 }, matchIndex: { S2: 2, S3: 1 } },
          calls: [],
          checks: [progressIsReset],
          because: 'A new leader uses nextIndex and matchIndex at once, so reset them without waiting for a write.',
        }),
        calls: [{ ...becomeLeader, mayWait: true, defersWrites: true }],
      },
    ],
  }));

/** Requires the final log to be `before`, followed by one put of `term` for each key. */
const appended =
  (before: Log, term: Term, ...keys: readonly string[]): Check =>
  (outcomes) => {
    const log = outcomes.at(-1)?.state.log ?? [];
    if (log.length !== before.length + keys.length)
      return plainProblem(
        `the log has ${log.length} entries; expected ${before.length + keys.length}`,
        wrong.state('log'),
      );
    const changed = before.findIndex((entry, i) => !isSameEntry(entry, log[i]));
    if (changed >= 0) return plainProblem(`entry ${changed + 1} was changed`, wrong.state('log', changed));
    for (const [i, key] of keys.entries()) {
      const index = before.length + 1 + i;
      const entry = log[index - 1];
      if (entry?.term !== term)
        return {
          kind: 'entry-term',
          message: `entry ${index} has term ${String(entry?.term)}; expected ${term}`,
          details: {
            actual: entry?.term,
          },
          wrong: wrong.state('log', index - 1, 'term'),
        };
      if (!isSameEntry(entry, { term, command: put(key) as LogEntry['command'] }))
        return plainProblem(
          `entry ${index} does not hold the client's command`,
          wrong.state('log', index - 1, 'command'),
        );
    }
    return undefined;
  };

test("appends a client's command with the leader's current term", () =>
  table({
    rule: raftRules.ownTerm,
    rows: [
      {
        ...row({
          name: "the client's message has no term",
          log: logOf(1, 2),
          term: 4,
          calls: [clientPut('x')],
          checks: [appended(logOf(1, 2), 4, 'x')],
          because: "A new entry gets the leader's current term, regardless of the previous entry's term.",
        }),
        inputs: { foreignTerms: [null, 2] },
      },
      {
        ...row({
          name: "the client's message has the stale term 2",
          log: logOf(1, 2),
          term: 4,
          calls: [clientPut('x', { term: 2 })],
          checks: [appended(logOf(1, 2), 4, 'x')],
          because:
            "The entry's term must come from the leader, not from the client. Otherwise two leaders could create entries with the same term and break Log Matching.",
        }),
        inputs: { foreignTerms: [2] },
      },
      {
        ...row({
          name: "the client's message has the made-up term 99",
          log: logOf(1, 2),
          term: 4,
          calls: [clientPut('x', { term: 99 })],
          checks: [appended(logOf(1, 2), 4, 'x')],
          because:
            "A new entry gets the leader's current term. A higher term would wrongly make this log the most up-to-date in elections.",
        }),
        inputs: { foreignTerms: [99, 2] },
      },
      {
        ...row({
          name: 'the first entry in an empty log',
          log: [],
          term: 1,
          calls: [clientPut('x', { term: 0, clientId: 'C1', seq: 1 })],
          checks: [appended([], 1, 'x')],
          because: "The new entry holds the client's command and the leader's current term.",
        }),
        inputs: { foreignTerms: [0] },
      },
      {
        ...row({
          name: 'two commands, one after the other',
          log: logOf(1),
          term: 2,
          calls: [clientPut('x', { term: 1 }), clientPut('y', { term: 7 })],
          checks: [appended(logOf(1), 2, 'x', 'y')],
          because: 'Each command becomes a separate entry, in order of arrival.',
        }),
        inputs: { foreignTerms: [1, 7] },
      },
      row({
        name: 'the command is a get',
        log: [],
        term: 1,
        calls: [{ call: 'onClientCommand', with: { command: { op: 'get', key: 'x' } } }],
        leaves: { log: [{ term: 1, command: { op: 'get', key: 'x' } }] },
        because: 'Every command becomes an entry, even if it only reads.',
      }),
      row({
        name: 'no follower has confirmed the new entry yet',
        log: logOf(1),
        term: 2,
        calls: [clientPut('x', { term: 7 })],
        leaves: { currentTerm: 2, commitIndex: 0 },
        checks: [matchIndexStays()],
        because: "A client's command adds an entry. It changes neither currentTerm, commitIndex nor matchIndex.",
      }),
      row({
        name: 'the leader may send the new entry at once',
        log: logOf(1),
        term: 2,
        calls: [clientPut('x')],
        checks: [wellFormed],
        because: "Every AppendEntries must match the leader's state and log, as a heartbeat does.",
      }),
      {
        ...row({
          name: 'a command arrives, and S1 stops being the leader right afterwards',
          log: logOf(1),
          term: 2,
          calls: [
            { ...clientPut('x'), mayWait: true, timers: 0, defersWrites: true },
            // A dummy call, which changes the state and lets a waiting `onClientCommand` continue.
            {
              call: 'parts.machine.newMachine',
              sets: { role: 'follower', currentTerm: 3, votedFor: null, log: logOf(1, 3) },
            },
          ],
          checks: [appended(logOf(1, 3), 3)],
          because:
            'Only a leader creates entries. If your code waits before appending, check afterwards that this server still leads the same term.',
        }),
        shown: [
          'S1 leads term 2, with the log [1]',
          'onClientCommand',
          'before any write or timer finishes, S1 becomes a follower in term 3, with the log [1 3]',
        ],
      },
    ],
  }));

const putXInTerm2: LogEntry = { term: 2, command: put('x') as LogEntry['command'] };

const nineEntries = logOf(1, 1, 1, 1, 1, 1, 1, 1, 1);

/** S2 confirms entry 1. S1 must be the leader of term 2, with one entry of term 1. */
const confirmEntry1: readonly Call[] = [heartbeat, replyTo(appendEntries(2, logOf(1), 1), true)];

/** Has more entries than a batching leader is likely to put into one message. */
const longLog = logOf(...Array<Term>(1100).fill(1));
const backlog = longLog.slice(0, 130);

const returnsMessage: Check = (outcomes) =>
  checkFields(
    wrong.result(),
    outcomes.at(-1)?.result,
    { type: 'AppendEntries' },
    'every heartbeat needs a message',
    "the result's ",
  );

const leaderCommitIs =
  (index: Index): Check =>
  (outcomes) => {
    const actual = (outcomes.at(-1)?.result as AppendEntries | undefined)?.leaderCommit;
    return actual === index
      ? undefined
      : plainProblem(`it sent leaderCommit ${actual}; expected ${index}`, wrong.result('leaderCommit'));
  };

/**
 * A finished solution may send missing entries from its reply handler, and step 4 tests that. Until that handler is
 * written, only the heartbeat can follow nextIndex, unless the solution keeps its guess in `state.own`.
 */
async function checkFollowsNextIndex(): Promise<void> {
  const rule = raftRules.previousEntry;
  const log = logOf(1, 1, 2);
  const example = row({
    name: 'the log has three entries, and S2 seems to lack the last two',
    log,
    term: 3,
    calls: [{ ...heartbeat, sets: { nextIndex: { S2: 2, S3: 4 } } }],
    checks: [
      (outcomes) =>
        Object.keys(outcomes.at(-1)?.state.own ?? {}).length > 0 ? undefined : probesBetween(0, 1, 1)(outcomes),
    ],
    because: 'nextIndex[S2] is 2, so the message must offer the log from entry 2 on, and name the entry before that.',
  });
  const calls = [becomeLeader, heartbeat, replyTo(appendEntries(3, log, 3), true)];
  await results({ rule, state: example.state ?? {}, calls }).catch(() => table({ rule, rows: [example] }));
}

// A correct heartbeat may be empty, so only rows with replies can require that an entry is sent.
test("builds AppendEntries from the follower's nextIndex", async () => {
  await table({
    rule: raftRules.previousEntry,
    rows: [
      tagged(
        'empty-log',
        row({
          name: "the first heartbeat when the leader's log is empty",
          log: [],
          term: 1,
          calls: [heartbeat],
          checks: [returnsMessage, wellFormed, prevIndexBetween(0, 0)],
          because:
            "A message has the leader's term, id and commitIndex. At the start of the log, prevLogIndex and prevLogTerm are 0.",
        }),
      ),
      row({
        name: 'the first heartbeat',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [heartbeat],
        checks: [returnsMessage, prevIndexBetween(3, 3)],
        because:
          "A new leader assumes that a follower has all of the leader's entries, until that follower rejects an AppendEntries.",
      }),
      row({
        name: "the leader's last entry is from an earlier term",
        log: logOf(1, 1, 2),
        term: 4,
        calls: [heartbeat],
        checks: [wellFormed],
        because:
          "The message has the leader's currentTerm and commitIndex, but prevLogTerm is the term of the entry at prevLogIndex.",
      }),
      ...[4, 3, 2, 1].map((nextIndex) =>
        row({
          name: `the log has four entries, and nextIndex[S2] is ${nextIndex}`,
          log: logOf(1, 2, 4, 5),
          term: 6,
          calls: [{ ...heartbeat, sets: { nextIndex: { S2: nextIndex, S3: 5 } } }],
          checks: [returnsMessage, wellFormed],
          because: 'prevLogIndex and prevLogTerm must describe the entry just before the first entry in the message.',
        }),
      ),
      row({
        name: 'both followers have all three entries, and two are committed',
        log: logOf(1, 1, 2),
        term: 3,
        extraState: { commitIndex: 2 },
        calls: [{ ...heartbeat, sets: { matchIndex: { S2: 3, S3: 3 } } }],
        checks: [returnsMessage, leaderCommitIs(2)],
        because: "Followers learn which entries are committed from leaderCommit, which is the leader's commitIndex.",
      }),
      {
        ...row({
          name: 'S2 lacks a long log',
          log: backlog,
          term: 2,
          calls: [{ ...heartbeat, sets: { nextIndex: { S2: 1, S3: backlog.length + 1 } } }],
          checks: [wellFormed],
          because:
            'A message may carry only some of the missing entries, but its first entry must come right after prevLogIndex.',
        }),
        shown: ['S1 leads term 2 with 130 entries, and nextIndex[S2] is 1', 'makeAppendEntries("S2")'],
      },
      row({
        name: 'S1 leads again, and another leader has replaced its last entry',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [heartbeat, { ...becomeLeader, sets: { currentTerm: 5, log: logOf(1, 1, 4) } }, heartbeat],
        checks: [returnsMessage, wellFormed],
        because: 'A message describes the log as it is now. The entries from an earlier leadership may be gone.',
      }),
    ],
  });
  await checkFollowsNextIndex();
});

/**
 * Checks the heartbeats in reverse order, because the last one starts at the same index with every backtracking
 * strategy.
 */
const heartbeatsAreWellFormed: Check = (outcomes) => {
  const problem = wellFormed(outcomes.map((outcome) => ({ ...outcome, effects: [] })).reverse());
  if (typeof problem !== 'object' || !problem.wrong) return problem;
  return { ...problem, wrong: { ...problem.wrong, call: outcomes.length + 1 - (problem.callNumber ?? 1) } };
};

const confirmLongLog = replyTo(appendEntries(2, longLog, longLog.length), true);
/** The heartbeats continue for two seconds, because a correct leader may delay retransmission. */
const heartbeatsFor2s = Array.from({ length: 40 }, (_, i) =>
  [heartbeat, confirmLongLog].map((call) => ({ ...call, atMs: 50 * (i + 1) })),
).flat();

/** Requires a message that carries the lost entry, or has it as prevLogIndex so that S2 can reject it. */
const resendsLostEntry: Check = (outcomes) => {
  const messages = outcomes.slice(-heartbeatsFor2s.length).flatMap(messagesOf);
  return messages.some(({ prevLogIndex, entries }) => prevLogIndex + entries.length > longLog.length)
    ? undefined
    : plainProblem(`no heartbeat carries entry ${longLog.length + 1}`, {
        ...wrong.result('entries'),
        call: outcomes.length - 1,
      });
};

const backlogRows: readonly Row[] = [
  {
    ...row({
      name: 'the message with entry 1101 is lost',
      log: longLog,
      term: 2,
      calls: [heartbeat, confirmLongLog, clientPut('x'), ...heartbeatsFor2s],
      checks: [wellFormed, resendsLostEntry, sendsEntry(longLog.length + 1)],
      because:
        'S2 is missing one entry. The leader must resend that entry as heartbeats continue, even when the log is long.',
    }),
    shown: [
      'S1 leads term 2, and S2 has confirmed its 1100 entries',
      'onClientCommand',
      'makeAppendEntries("S2"), for two seconds; S2 confirms nothing beyond entry 1100',
    ],
  },
  {
    ...row({
      name: 'S2 lacks 130 entries',
      log: backlog,
      term: 2,
      calls: [
        heartbeat,
        ...backlog.flatMap((_, i) => [
          replyTo(appendEntries(2, backlog, backlog.length - i, backlog.slice(backlog.length - i)), false),
          heartbeat,
        ]),
      ],
      checks: [heartbeatsAreWellFormed],
      because:
        'A message may carry only some of the missing entries, but its first entry must come right after prevLogIndex.',
    }),
    shown: [
      'S1 leads term 2 with 130 entries; the log of S2 is empty',
      'makeAppendEntries("S2") followed by a rejection, repeated many times',
    ],
  },
];

/** Checks the messages that follow a reply. */
const nextMessageRows: readonly Row[] = [
  row({
    name: "a client's command, after S2 has confirmed entry 1",
    log: logOf(1),
    term: 2,
    calls: [...confirmEntry1, clientPut('x'), heartbeat],
    checks: [wellFormed, sendsEntry(2)],
    because: 'The leader must send entry 2 to S2, in a message whose prevLogIndex and prevLogTerm describe entry 1.',
  }),
  {
    ...row({
      name: 'a command with a very large value, after S2 has confirmed entry 1',
      log: logOf(1),
      term: 2,
      calls: [
        ...confirmEntry1,
        {
          ...clientPut('x', { command: { ...put('x'), value: 'x'.repeat(LARGE_VALUE_LENGTH) } }),
          hasLargeInput: true,
        },
        { ...heartbeat, hasLargeInput: true },
      ],
      checks: [sendsEntry(2)],
      because: 'The leader must send entry 2, however large it is. Otherwise that entry blocks all later ones.',
    }),
    shown: [
      'S1 leads term 2, and S2 has confirmed entry 1',
      `onClientCommand(a put of ${LARGE_VALUE_LENGTH} characters)`,
      'makeAppendEntries("S2")',
    ],
  },
  row({
    name: 'three commands, after S2 has confirmed entry 1',
    log: logOf(1),
    term: 2,
    calls: [...confirmEntry1, clientPut('x'), heartbeat, clientPut('y'), heartbeat, clientPut('z'), heartbeat],
    checks: [wellFormed, sendsEntry(2)],
    because: 'prevLogIndex and prevLogTerm must describe the entry just before the first entry in the message.',
  }),
  row({
    name: 'S2 has confirmed everything',
    log: nineEntries,
    term: 2,
    calls: [
      heartbeat,
      replyTo(appendEntries(2, nineEntries, 9), true),
      clientPut('x'),
      heartbeat,
      replyTo(appendEntries(2, nineEntries, 9, [putXInTerm2]), true),
      heartbeat,
    ],
    checks: [wellFormed, prevIndexBetween(10, 10)],
    because: "S2 has every entry, so the next message is a heartbeat whose prevLogIndex is the leader's last index.",
  }),
  row({
    name: 'S1 knows that two of its entries are committed',
    log: logOf(1, 1, 2),
    term: 3,
    extraState: { commitIndex: 2 },
    calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1, 2), 3), true), clientPut('x'), heartbeat],
    checks: [wellFormed, sendsEntry(4)],
    because:
      'The leader must send entry 4 to S2. leaderCommit is its commitIndex, even if the log has entries after that index.',
  }),
  tagged(
    'first-entry-refused',
    row({
      name: 'S2 rejects prevLogIndex 1',
      log: logOf(1),
      term: 2,
      calls: [heartbeat, replyTo(appendEntries(2, logOf(1), 1), false), heartbeat],
      checks: [wellFormed, probesBetween(0, 0)],
      because: 'The next attempt starts at entry 1, so prevLogIndex and prevLogTerm are both 0.',
    }),
  ),
  row({
    name: 'S2 rejects prevLogIndex 3, and then a command arrives',
    log: logOf(1, 1, 2),
    term: 3,
    calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1, 2), 3), false), clientPut('x'), heartbeat],
    checks: [wellFormed, probesBetween(0, 2, 3)],
    because:
      'After a rejection, the next message needs a lower prevLogIndex. The follower would reject the same prevLogIndex again.',
  }),
];

const figure7LastMatchingIndex = { a: 9, b: 4, c: 10, d: 10, e: 5, f: 3 } as const satisfies Record<string, Index>;

/**
 * Builds calls in which the follower rejects each probe, without a conflict hint, until the leader reaches
 * `lastMatchingIndex`.
 */
function rejections(lastMatchingIndex: Index): Call[] {
  const calls: Call[] = [heartbeat];
  for (let index = figure7.leader.length; index > lastMatchingIndex; index--) {
    calls.push(replyTo(appendEntries(8, figure7.leader, index, figure7.leader.slice(index)), false), heartbeat);
  }
  return calls;
}

function figure7Row(letter: keyof typeof figure7LastMatchingIndex): Row {
  const lastMatchingIndex = figure7LastMatchingIndex[letter];
  const isRejecting = lastMatchingIndex < 10;
  return row({
    name: `the follower has log (${letter}) of Raft Fig. 7`,
    log: figure7.leader,
    term: 8,
    calls: isRejecting
      ? rejections(lastMatchingIndex)
      : [heartbeat, replyTo(appendEntries(8, figure7.leader, 10), true), heartbeat],
    checks: isRejecting ? [probesBetween(0, lastMatchingIndex)] : [prevIndexBetween(10, 10), matchIndexIs(10)],
    because: isRejecting
      ? `Log (${letter}) matches the leader's log up to entry ${lastMatchingIndex}. Each rejection must move prevLogIndex back towards that index.`
      : `Log (${letter}) has all ten of the leader's entries. Its extra entries don't matter until the leader has an entry 11.`,
  });
}

/**
 * Hints that the followers of Fig. 7 may attach to their first rejection: the conflicting term and its first index, or
 * the end of their log.
 */
const hints: readonly (readonly [letter: string, hint: Partial<AppendEntriesReply>])[] = [
  ['a', { conflictIndex: 10 }],
  ['b', { conflictIndex: 5 }],
  ['e', { conflictIndex: 8 }],
  ['f', { conflictTerm: 3, conflictIndex: 7 }],
];

/** S2 starts with an empty log, rejects the probe at index 1, and then accepts entry 1. */
const emptyFollowerCatchesUp: readonly Call[] = [
  heartbeat,
  heartbeat,
  replyTo(appendEntries(2, logOf(1), 1), false),
  heartbeat,
  replyTo(appendEntries(2, logOf(1), 0, logOf(1)), true),
];

const nextIsAboveMatch: Check = (outcomes) => {
  const match = finalMatchIndex(outcomes);
  const next = finalNextIndex(outcomes) ?? match + 1;
  return next > match
    ? undefined
    : {
        kind: 'next-not-above-match',
        message: `nextIndex[S2] is ${next}, but it must be greater than matchIndex[S2], which is ${match}`,
        details: {
          next,
          match,
        },
        wrong: wrong.state('nextIndex', 'S2'),
      };
};

test('advances after a success and goes back after a rejection', () =>
  table({
    rule: raftRules.replication,
    rows: [
      tagged(
        'prompt-reply',
        row({
          name: 'a heartbeat succeeds',
          log: logOf(1, 1),
          term: 2,
          calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 1), 2), true)],
          checks: [matchIndexIs(2), matchIndexStays('S3')],
          because:
            "A successful reply from S2 confirms S2's log up to prevLogIndex. The reply confirms nothing about S3.",
        }),
      ),
      tagged(
        'prompt-reply',
        row({
          name: 'a request with one entry succeeds',
          log: logOf(1),
          term: 2,
          calls: [
            ...confirmEntry1,
            clientPut('x'),
            heartbeat,
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          ],
          checks: [matchIndexIs(2)],
          because: "The reply confirms S2's log up to prevLogIndex, plus the one entry in the request.",
        }),
      ),
      row({
        name: 'a heartbeat is rejected',
        log: logOf(1, 1, 1),
        term: 2,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 1, 1), 3), false)],
        checks: [matchIndexStays()],
        because: 'A rejection confirms no entry, so it must not change matchIndex.',
      }),
      ...(['a', 'b', 'c', 'd', 'e', 'f'] as const).map(figure7Row),
      ...hints.map(([letter, hint]) =>
        row({
          name: `the follower has log (${letter}) of Raft Fig. 7, and its rejection includes a conflict hint`,
          log: figure7.leader,
          term: 8,
          calls: [heartbeat, replyTo(appendEntries(8, figure7.leader, 10), false, hint), heartbeat],
          checks: [probesBetween(0, 9)],
          because:
            'prevLogIndex 10 was rejected, so the next attempt needs a lower one, whether or not the leader uses the hint.',
        }),
      ),
      ...nextMessageRows,
      reelectedRow({
        name: 'S2 confirms entry 2',
        calls: [replyTo(appendEntries(4, logInTerm4, 2), true)],
        checks: [matchIndexAtMost(2)],
        because: "S2's confirmations from term 2 don't hold in term 4, so matchIndex[S2] must not go beyond entry 2.",
      }),
      reelectedRow({
        name: 'S2 rejects prevLogIndex 2',
        calls: [replyTo(appendEntries(4, logInTerm4, 2), false), heartbeat],
        checks: [probesBetween(0, 1)],
        because:
          "A rejection in the current term must lower prevLogIndex. S2's confirmations from term 2 don't hold in term 4.",
      }),
      row({
        name: 'S2 rejected prevLogIndex 5 in term 2; S1 now leads term 4 with the same log, and S2 rejects it again',
        log: logInTerm2,
        term: 2,
        calls: [
          heartbeat,
          replyTo(appendEntries(2, logInTerm2, 5), false),
          { ...becomeLeader, sets: { role: 'leader', currentTerm: 4 } },
          heartbeat,
          replyTo(appendEntries(4, logInTerm2, 5), false),
          heartbeat,
        ],
        checks: [probesBetween(0, 4)],
        because:
          'A rejection in the current term must lower prevLogIndex, even if S2 rejected the same index in an earlier term.',
      }),
      ...backlogRows,
      row({
        name: 'S2 rejects two messages, and then accepts both entries at once',
        log: logOf(1, 1),
        term: 2,
        calls: [
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 2), false),
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 1, logOf(1, 1).slice(1)), false),
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 0, logOf(1, 1)), true),
        ],
        checks: [nextIsAboveMatch],
        because: 'One success can confirm several entries. nextIndex must move past all of them.',
      }),
      row({
        name: 'a rejection arrives after S2 has confirmed entry 1',
        log: logOf(1),
        term: 2,
        calls: [...emptyFollowerCatchesUp, replyTo(appendEntries(2, logOf(1), 1), false)],
        checks: [matchIndexStays()],
        because: 'A rejection does not take back what S2 has confirmed, so it must not change matchIndex.',
      }),
    ],
  }));

test('sets matchIndex from the request that succeeded', () =>
  table({
    rule: raftRules.replication,
    rows: [
      tagged(
        'delayed-or-repeated-reply',
        row({
          name: 'two commands arrive while a heartbeat is in flight',
          log: logOf(1),
          term: 2,
          calls: [heartbeat, clientPut('x'), clientPut('y'), replyTo(appendEntries(2, logOf(1), 1), true)],
          checks: [matchIndexIs(1)],
          because: 'The heartbeat was sent when the log ended at entry 1, so its reply confirms only entry 1.',
        }),
      ),
      tagged(
        'delayed-or-repeated-reply',
        row({
          name: 'another command arrives while entry 2 is in flight',
          log: logOf(1),
          term: 2,
          calls: [
            ...confirmEntry1,
            clientPut('x'),
            heartbeat,
            clientPut('y'),
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          ],
          checks: [matchIndexIs(2)],
          because: 'The request carried only entry 2. Entry 3 was appended while the request was in flight.',
        }),
      ),
      tagged(
        'delayed-or-repeated-reply',
        row({
          name: 'the same successful reply arrives twice',
          log: logOf(1),
          term: 2,
          calls: [
            ...confirmEntry1,
            clientPut('x'),
            heartbeat,
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          ],
          checks: [matchIndexIs(2)],
          because: 'A duplicate reply confirms nothing new: the request still carried one entry after entry 1.',
        }),
      ),
      tagged(
        'delayed-or-repeated-reply',
        row({
          name: 'the reply for entry 2 arrives after another command and heartbeat',
          log: logOf(1),
          term: 2,
          calls: [
            ...confirmEntry1,
            clientPut('x'),
            heartbeat,
            clientPut('y'),
            heartbeat,
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          ],
          checks: [matchIndexAtMost(2)],
          because: 'A reply confirms only its own request, even if the leader has sent more entries since.',
        }),
      ),
    ],
  }));

test('keeps its progress when a reply is late or duplicated', () =>
  table({
    rule: raftRules.replication,
    rows: [
      tagged(
        'late-confirmation',
        row({
          name: 'the reply to an old heartbeat arrives after the reply that confirmed entry 2',
          log: logOf(1),
          term: 2,
          calls: [
            ...confirmEntry1,
            clientPut('x'),
            heartbeat,
            replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
            replyTo(appendEntries(2, logOf(1), 1), true),
            heartbeat,
          ],
          checks: [matchIndexIs(2), nextIsAboveMatch, prevIndexBetween(2, 2)],
          because:
            'Replies may arrive out of order. S2 still holds entry 2, so neither matchIndex nor nextIndex may decrease.',
        }),
      ),
      tagged(
        'late-refusal',
        row({
          name: 'an old rejection arrives after a successful reply',
          log: logOf(1),
          term: 2,
          calls: [...emptyFollowerCatchesUp, replyTo(appendEntries(2, logOf(1), 1), false), heartbeat],
          checks: [matchIndexIs(1), nextIsAboveMatch, prevIndexBetween(1, 1)],
          because:
            'S2 sent this rejection while its log was empty. S2 has confirmed entry 1 since then, so the rejection is stale and must change neither index.',
        }),
      ),
      tagged(
        'late-refusal',
        row({
          name: 'two late rejections, and then a command',
          log: logOf(1),
          term: 2,
          calls: [
            ...emptyFollowerCatchesUp,
            replyTo(appendEntries(2, logOf(1), 1), false),
            replyTo(appendEntries(2, logOf(1), 1), false),
            clientPut('x'),
            heartbeat,
          ],
          checks: [matchIndexIs(1), nextIsAboveMatch, sendsEntry(2)],
          because: 'S2 has confirmed entry 1, so nextIndex must stay above 1, and the leader must send entry 2.',
        }),
      ),
      tagged(
        'repeated-refusals',
        row({
          name: 'an empty follower rejects four heartbeats in a row',
          log: logOf(1),
          term: 2,
          calls: [
            heartbeat,
            heartbeat,
            heartbeat,
            heartbeat,
            ...Array<Call>(4).fill(replyTo(appendEntries(2, logOf(1), 1), false)),
            heartbeat,
          ],
          checks: [nextIsAboveMatch, probesBetween(0, 0, 5)],
          because: 'Four rejections of the same prevLogIndex count as one, and prevLogIndex never goes below 0.',
        }),
      ),
      tagged(
        'late-refusal',
        row({
          name: 'an old rejection with a conflict hint arrives after a successful reply',
          log: logOf(1),
          term: 2,
          calls: [
            ...emptyFollowerCatchesUp,
            replyTo(appendEntries(2, logOf(1), 1), false, { conflictIndex: 1 }),
            heartbeat,
          ],
          checks: [matchIndexIs(1), nextIsAboveMatch, prevIndexBetween(1, 1)],
          because: 'S2 has confirmed entry 1 since it sent this rejection, so its hint is stale too.',
        }),
      ),
    ],
  }));

const persistsTerm: Check = (outcomes) =>
  outcomes.at(-1)?.effects.some((effect) => effect.kind === 'persist')
    ? undefined
    : plainProblem('the higher term was not written to disk', wrong.disk('currentTerm'));

test('steps down on a higher term and ignores replies from old terms', () =>
  table({
    rule: raftRules.terms,
    rows: [
      row({
        name: 'a rejection has a higher term',
        log: logOf(1),
        term: 9,
        calls: [heartbeat, replyTo(appendEntries(9, logOf(1), 1), false, { term: 10 })],
        leaves: { currentTerm: 10, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'On seeing term 10, the leader must step down, clear votedFor and persist the new term.',
      }),
      row({
        name: 'a successful reply has a higher term',
        log: logOf(1),
        term: 3,
        calls: [heartbeat, replyTo(appendEntries(3, logOf(1), 1), true, { term: 4 })],
        leaves: { currentTerm: 4, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'A reply with a higher term makes the leader step down, even if it reports success.',
      }),
      row({
        name: 'the reply to a request from term 2 has term 5',
        log: logOf(1, 2),
        term: 4,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 2), false, { term: 5 })],
        leaves: { currentTerm: 5, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'The request is old, but the reply has a higher term, so the leader must adopt term 5.',
      }),
      tagged(
        'same-term-refusal',
        row({
          name: "a rejection has the leader's current term",
          log: logOf(1, 1),
          term: 3,
          calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1), 2), false)],
          leaves: { currentTerm: 3, role: 'leader', votedFor: 'S1' },
          because: 'A rejection in the current term only means that the logs differ. This server stays the leader.',
        }),
      ),
      ...[3, 4].map((term) =>
        row({
          name: `a request from term 2 was rejected in term ${term}, and the reply arrives in term 4`,
          log: logOf(1, 2),
          term: 4,
          calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 2), false, { term })],
          leaves: { currentTerm: 4, role: 'leader', votedFor: 'S1' },
          because: `Term ${term} is higher than the request's term, but not higher than currentTerm. This server stays the leader and keeps votedFor.`,
        }),
      ),
      tagged(
        'old-term-success',
        row({
          name: "a successful reply from term 2 arrives in term 4; the leader's entry 2 has been replaced since",
          log: logOf(1, 3),
          term: 4,
          calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 1, logOf(1, 2).slice(1)), true)],
          leaves: { role: 'leader', currentTerm: 4 },
          checks: [matchIndexStays()],
          because:
            "S2 confirmed entry 2 of term 2. The leader's entry 2 now has term 3, so the reply must not change matchIndex.",
        }),
      ),
      tagged(
        'old-term-success',
        row({
          name: 'a successful reply from term 2 arrives in term 4; the leader still has the same entry 2',
          log: logOf(1, 2),
          term: 4,
          calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 1, logOf(1, 2).slice(1)), true)],
          leaves: { role: 'leader', currentTerm: 4 },
          checks: [matchIndexStays()],
          because:
            "A reply to a request from term 2 proves nothing in term 4: the leader of term 3 may have deleted S2's entry 2.",
        }),
      ),
    ],
  }));
