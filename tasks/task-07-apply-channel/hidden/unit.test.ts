import {
  allOf,
  canonicalText,
  plainProblem,
  raftRules,
  results as outcomesOf,
  sample,
  table,
  tagged,
  test,
  wrong,
  type Call,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type { Command, Index, LogEntry, Plain, RaftState, Term, Waiter } from '#tasks/task-07-apply-channel';
import { randomBacklog, randomCommits, randomSnapshot, TIMERS_PER_CALL, timeToApply } from './fuzz.ts';
import {
  anyFailure,
  anyResult,
  appliedIn,
  applies,
  dropsNoRequest,
  expectReplies,
  formatExpected,
  found,
  matchesExpected,
  okNull,
  removesAnswered,
  repliesNoUnknown,
  unknownOutcome,
  type Check,
  type ExpectedResult,
} from './judges.ts';

// Commands.

const set = (key: string, value: Plain): Command => ({ op: 'put', key, value });
const get = (key: string): Command => ({ op: 'get', key });
const cas = (key: string, expected: Plain, value: Plain): Command => ({ op: 'cas', key, expected, value });
const noop: Command = { op: 'noop' };

/** Adds a client id and sequence number to a command. */
const fromClient = (clientId: string, seq: number, command: Command): Command => ({ ...command, clientId, seq });

// Rows.

const waiter = (index: Index, term: Term, request: number): Waiter => ({ index, term, request });
const commitTo = (commitIndex: Index): Call => ({ call: 'onCommitAdvanced', sets: { commitIndex } });

/** Waiting requests get ids above this value, so that they don't collide with the ids of a row's own calls. */
const REQUEST_ID_BASE = 100;

interface Example {
  readonly name: string;
  readonly tags?: readonly string[];
  /** The commands in the log, all of term 2. */
  readonly log: readonly Command[];
  /** Successive values of commitIndex. By default the whole log commits at once. */
  readonly commits?: readonly Index[];
  /** The expected result of each applied entry. */
  readonly results: readonly ExpectedResult[];
  readonly because: string;
}

const logOf = (commands: readonly Command[], term: Term = 2): LogEntry[] =>
  commands.map((command) => ({ term, command }));

/** Builds a row that runs the example on a follower, where no client waits. */
/** The reasons for the checks that every example of applying includes. */
const applyReasons = {
  lastApplied: 'lastApplied is the index of the last entry that was applied, whatever its result.',
  waiting: 'A client leaves state.waiting when it gets its reply.',
  'no-reply': 'When an entry is applied, its waiting client gets the result, whatever that is.',
};

const followerRow = ({ name, tags = [], log, commits = [log.length], results, because }: Example): Row => ({
  name: `${name} (on a follower)`,
  tags: [...tags, 'at-follower'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: logOf(log) },
  calls: commits.map(commitTo),
  check: allOf(applies(logOf(log), results), expectReplies([])),
  because,
  reasons: applyReasons,
});

/** Builds a row that runs the example on a leader, with a client waiting for each entry. */
const leaderRow = ({ name, tags = [], log, commits = [log.length], results, because }: Example): Row => ({
  name: `${name} (on a leader with waiting clients)`,
  tags: [...tags, 'at-leader'],
  state: {
    currentTerm: 2,
    role: 'leader',
    leaderId: 'S1',
    log: logOf(log),
    waiting: log.map((_, i) => waiter(i + 1, 2, REQUEST_ID_BASE + i + 1)),
  },
  calls: commits.map(commitTo),
  check: allOf(
    applies(logOf(log), results),
    expectReplies(results.map((expected, i) => [REQUEST_ID_BASE + i + 1, expected])),
    removesAnswered,
  ),
  because,
  reasons: applyReasons,
});

const followerAndLeaderRows = (example: Example): readonly Row[] => [followerRow(example), leaderRow(example)];

const snapshottedLog = logOf([set('x', 1), set('x', 2), fromClient('c1', 1, set('x', 3)), get('x'), set('x', 5)]);

/**
 * Returns the state that installing a snapshot of three entries would set. The solution builds it, so that machine and
 * sessions are in its own format.
 */
async function buildSnapshotState(log = snapshottedLog): Promise<Partial<RaftState>> {
  const outcomes = await outcomesOf({
    rule: raftRules.applying,
    state: { currentTerm: 2, log },
    calls: [commitTo(3)],
  });
  const { machine, sessions } = (outcomes.at(-1) as CallOutcome).state;
  return { machine, sessions, lastApplied: 3 };
}

/**
 * Builds a row in which a snapshot is installed while an entry is being applied. Task 9 introduces snapshots, and task
 * 10 combines them with this module. This row reports such a bug here, in the task whose code needs the fix.
 */
const snapshotDuringApplyRow = (snapshot: Partial<RaftState>, index: Index, timers: number): Row => ({
  name: `a snapshot of three entries is installed ${timers === 0 ? 'right' : 'one timer event'} after entry ${index} is committed`,
  tags: ['snapshot'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: snapshottedLog },
  calls: [
    commitTo(index - 1),
    { ...commitTo(index), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: 5 } },
  ],
  check: (outcomes) => {
    const { state } = outcomes.at(-1) as CallOutcome;
    const applied = appliedIn(outcomes.slice(-1));
    const indices = applied.map(({ index }) => index).join(', ');
    const stray = applied.find(({ index }, i) => index !== [4, 5][i]);
    if (indices !== '4, 5')
      return plainProblem(
        `after the snapshot, ctx.apply reported ${indices === '' ? 'nothing' : `entries ${indices}`}; expected entries 4, 5`,
        stray ? wrong.effect(stray, 'index') : wrong.missing('apply', { index: 4 + applied.length }),
      );
    if (!matchesExpected(applied[0]?.result, found(3)))
      return plainProblem(
        `entry 4, get "x", had the result ${canonicalText(applied[0]?.result)}; expected ${formatExpected(found(3))}`,
        wrong.action('apply', { index: 4 }, 'result'),
      );
    return state.lastApplied === 5
      ? undefined
      : plainProblem(`lastApplied is ${state.lastApplied}; expected 5`, wrong.state('lastApplied'));
  },
  because:
    'From task 9 on, a snapshot may advance lastApplied to or past the entry being applied. In that case, skip the entry and continue after lastApplied.',
});

const basicExamples: readonly Example[] = [
  {
    name: 'put, put, get',
    log: [set('x', '1'), set('y', '2'), get('x')],
    results: [okNull, okNull, found('1')],
    because: "All three entries are committed, so apply them in log order and report each entry's own result.",
  },
  {
    name: 'entries are committed one at a time',
    tags: ['one-by-one'],
    log: [set('x', 1), cas('x', 1, 2), get('x')],
    commits: [1, 2, 3],
    results: [okNull, okNull, found(2)],
    because: 'Each commit adds one entry. Earlier entries must not be applied again.',
  },
  {
    name: 'one entry is committed, and then two at once',
    log: [set('x', 1), get('x'), set('x', 2)],
    commits: [1, 3],
    results: [okNull, found(1), okNull],
    because: 'The same three entries are applied whether commitIndex reaches 3 in one step or several.',
  },
  {
    name: 'a command that fails in the state machine',
    log: [set('x', 1), cas('x', 5, 2), get('x')],
    results: [okNull, anyFailure, found(1)],
    because: 'A failure from the state machine is a normal result: report it, and apply the next entry.',
  },
];

/** Builds a row that runs the example on a leader for which no client waits. */
const idleLeaderRow = (example: Example): Row => ({
  ...followerRow(example),
  name: `${example.name} (on a leader)`,
  tags: [...(example.tags ?? []), 'at-leader'],
  state: { currentTerm: 2, role: 'leader', leaderId: 'S1', log: logOf(example.log) },
});

const busyMachineRow = (timers: number): Row => ({
  name: `another handler reads lastApplied ${timers === 0 ? 'right' : 'one timer event'} after two entries are committed`,
  state: { currentTerm: 2, log: logOf([set('x', 1), set('x', 2)]) },
  calls: [{ ...commitTo(2), mayWait: true, timers }],
  check: (outcomes) => {
    const { lastApplied } = (outcomes.at(-1) as CallOutcome).state;
    return lastApplied > (appliedIn(outcomes).at(-1)?.index ?? 0)
      ? {
          kind: 'ahead',
          message: `lastApplied is ${lastApplied}, but ctx.apply has not reported that entry yet`,
          wrong: wrong.state('lastApplied'),
        }
      : undefined;
  },
  because: 'Other handlers run while a command does, so lastApplied may cover only finished entries.',
});

const commitDuringApplyRow = (timers: number): Row => ({
  ...followerRow({
    name: `entries 3 and 4 are committed ${timers === 0 ? 'right' : 'one timer event'} after entries 1 and 2`,
    tags: ['overlapping-calls'],
    log: [set('x', 1), cas('x', 1, 2), cas('x', 2, 3), get('x')],
    results: [okNull, okNull, okNull, found(3)],
    because: 'commitIndex may rise while the state machine is busy. Each entry must still be applied once, in order.',
  }),
  calls: [{ ...commitTo(2), mayWait: true, timers }, commitTo(4)],
});

const replacedLog = [...logOf([set('x', 1), set('x', 2)]), ...logOf([set('x', 'kept'), get('x')], 3)];

/** Catches code that reads ahead of commitIndex, and applies what it has read once commitIndex gets there. */
const replacedDuringApplyRow = (timers: number): Row => ({
  name: `a new leader replaces and commits entry 3 ${timers === 0 ? 'right' : 'one timer event'} after entry 2 is committed`,
  state: { currentTerm: 2, role: 'follower', log: logOf([set('x', 1), set('x', 2), set('x', 'lost')]) },
  calls: [
    { ...commitTo(2), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { currentTerm: 3, log: replacedLog, commitIndex: 4 } },
  ],
  check: applies(replacedLog, [okNull, okNull, okNull, found('kept')]),
  because: 'An uncommitted entry may be replaced while a command runs. Read an entry only once it is committed.',
});

const manyPuts = Array.from({ length: 110 }, (_, i) => set('x', i));

const longBacklogRow: Row = {
  name: `${manyPuts.length} entries are committed at once`,
  shown: [`onCommitAdvanced with commitIndex ${manyPuts.length}, and no further call`],
  state: { currentTerm: 2, log: logOf(manyPuts) },
  calls: [{ ...commitTo(manyPuts.length), mayWait: true, timers: TIMERS_PER_CALL }, ...timeToApply(manyPuts.length, 0)],
  check: applies(
    logOf(manyPuts),
    manyPuts.map(() => okNull),
  ),
  because: 'Every committed entry must be applied, even if no further call comes.',
};

test('applies each committed entry once and in order', async () => {
  await table({
    rule: raftRules.applying,
    rows: [
      ...basicExamples.flatMap((example) => [followerRow(example), idleLeaderRow(example)]),
      followerRow({
        name: 'the log has an entry beyond commitIndex',
        log: [set('x', 1), set('x', 2), set('x', 3)],
        commits: [1, 2],
        results: [okNull, okNull],
        because: 'Entry 3 is not committed and may still be replaced, so it must not be applied.',
      }),
      followerRow({
        name: 'commitIndex has not moved',
        log: [set('x', 1), set('x', 2)],
        commits: [1, 1, 1],
        results: [okNull],
        because:
          "onCommitAdvanced may be called when commitIndex hasn't changed. Entry 1 must still be applied only once.",
      }),
      followerRow({
        name: 'nothing is committed',
        log: [set('x', 1)],
        commits: [0],
        results: [],
        because: 'Nothing is committed, so nothing is applied.',
      }),
      ...[0, 1].map(busyMachineRow),
      ...[0, 1].map(commitDuringApplyRow),
      longBacklogRow,
    ],
  });
  const snapshot = await buildSnapshotState();
  // A solution that polls passes the entry to the state machine one timer event later, so the rows try both 0 and 1
  // timers.
  await table({
    rule: raftRules.applying,
    rows: [1, 3].flatMap((index) => [0, 1].map((timers) => snapshotDuringApplyRow(snapshot, index, timers))),
  });
  await table({ rule: raftRules.applying, rows: [0, 1].map(replacedDuringApplyRow) });
});

const retryExamples = {
  adjacent: {
    name: 'a request and its retry',
    log: [set('x', 1), fromClient('c1', 1, cas('x', 1, 2)), fromClient('c1', 1, cas('x', 1, 2)), get('x')],
    results: [okNull, okNull, okNull, found(2)],
    because: "Entry 3 is a retry of entry 2: don't execute entry 3, and return the stored result of entry 2.",
  },
  apart: {
    name: "another client's command between a request and its retry",
    log: [
      fromClient('c1', 1, set('x', 'one')),
      fromClient('c2', 1, set('x', 'two')),
      fromClient('c1', 1, set('x', 'one')),
      get('x'),
    ],
    results: [okNull, okNull, okNull, found('two')],
    because: "c1's retry must not be executed again, or it would overwrite c2's later change.",
  },
  separately: {
    name: 'a retry that is committed much later',
    tags: ['late-retry'],
    log: [fromClient('c1', 1, set('x', 1)), set('x', 2), fromClient('c1', 1, set('x', 1)), get('x')],
    commits: [1, 2, 3, 4],
    results: [okNull, okNull, okNull, found(2)],
    because: 'Never execute a request a second time, even if its retry arrives much later.',
  },
  read: {
    name: 'a read and its retry',
    log: [set('x', 1), fromClient('c1', 1, get('x')), set('x', 2), fromClient('c1', 1, get('x')), noop],
    results: [okNull, found(1), okNull, found(1), okNull],
    because: 'A retried read returns its original result, even if the value has changed since.',
  },
  failed: {
    name: 'a failed request and its retry',
    tags: ['failed-request'],
    log: [set('x', 1), fromClient('c1', 1, cas('x', 2, 3)), set('x', 2), fromClient('c1', 1, cas('x', 2, 3)), get('x')],
    results: [okNull, anyFailure, okNull, anyFailure, found(2)],
    because: 'A retry of a failed cas returns the original failure, even if the comparison would now succeed.',
  },
} as const satisfies Record<string, Example>;

const otherClients = Array.from({ length: 70 }, (_, i) => fromClient(`c${i + 2}`, 1, set('x', 2)));

const oneToNine = [1, 2, 3, 4, 5, 6, 7, 8, 9];

test('executes a request once even if the log contains duplicates', () =>
  table({
    rule: raftRules.sessions,
    rows: [
      ...Object.values(retryExamples).flatMap(followerAndLeaderRows),
      ...followerAndLeaderRows({
        name: 'three copies of a request',
        log: [
          fromClient('c1', 1, set('x', 1)),
          set('x', 2),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 1, set('x', 1)),
          get('x'),
        ],
        commits: [2, 5],
        results: [okNull, okNull, okNull, okNull, found(2)],
        because: 'A request is executed only once, even if the client retries it many times.',
      }),
      ...followerAndLeaderRows({
        name: 'a client sends the same command again with a new seq',
        log: [fromClient('c1', 1, set('x', 1)), set('x', 2), fromClient('c1', 2, set('x', 1)), get('x')],
        results: [okNull, okNull, okNull, found(1)],
        because: 'A new seq is a new request, so it is executed.',
      }),
      ...followerAndLeaderRows({
        name: 'another client with the same seq',
        log: [fromClient('c1', 1, set('x', 1)), fromClient('c2', 1, set('x', 2)), get('x')],
        results: [okNull, okNull, found(2)],
        because: 'Sequence numbers are per client: seq 1 of c2 and seq 1 of c1 are different requests.',
      }),
      ...followerAndLeaderRows({
        name: 'the same command twice, without clientId and seq',
        log: [set('x', 1), set('x', 2), set('x', 1), get('x')],
        results: [okNull, okNull, okNull, found(1)],
        because: 'A command without clientId and seq belongs to no session; each one is executed.',
      }),
      followerRow({
        name: 'seventy other clients between a request and its retry',
        log: [fromClient('c1', 1, set('x', 1)), ...otherClients, fromClient('c1', 1, set('x', 1)), get('x')],
        commits: [10, 20, 30, 40, 50, 60, 70, 73],
        results: [okNull, ...otherClients.map(() => okNull), okNull, found(2)],
        because:
          'Never drop a session: without the session, a retry looks like a new request. Real systems expire sessions and then reject the client (thesis §6.3).',
      }),
      ...followerAndLeaderRows({
        name: 'request 0 and its retry',
        tags: ['seq-zero'],
        log: [fromClient('c1', 0, set('x', 1)), set('x', 2), fromClient('c1', 0, set('x', 1)), get('x')],
        results: [okNull, okNull, okNull, found(2)],
        because: '0 is a valid seq, so entry 3 is a retry of entry 1.',
      }),
      ...followerAndLeaderRows({
        name: 'seq starts at 7 and has gaps',
        log: [
          fromClient('c1', 7, set('x', 7)),
          fromClient('c1', 9, set('x', 9)),
          fromClient('c1', 9, get('x')),
          fromClient('c1', 12, cas('x', 9, 12)),
          fromClient('c1', 12, cas('x', 9, 12)),
          get('x'),
        ],
        results: [okNull, okNull, okNull, okNull, okNull, found(12)],
        because: 'Any higher seq is a new request, even after a gap. The same seq is a retry.',
      }),
      ...followerAndLeaderRows({
        name: 'a retry of request 10, after requests 1 to 9',
        log: [
          ...oneToNine.map((seq) => fromClient('c1', seq, set('x', seq))),
          fromClient('c1', 10, cas('x', 9, 10)),
          fromClient('c1', 10, cas('x', 9, 10)),
        ],
        results: [...oneToNine.map(() => okNull), okNull, okNull],
        because: "Request 10 is the client's latest, so its retry must get the stored result.",
      }),
    ],
  }));

test("skips a request whose seq is lower than the client's latest seq", async () => {
  await table({
    rule: raftRules.sessions,
    rows: [
      ...followerAndLeaderRows({
        name: 'a duplicate of request 1 arrives after request 2',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, set('x', 2)),
          fromClient('c1', 1, set('x', 1)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, found(2)],
        because: 'The client has moved on to request 2, so this late copy of request 1 is not executed.',
      }),
      ...followerAndLeaderRows({
        name: 'request 2 is in the log before request 1',
        log: [fromClient('c1', 2, set('x', 2)), fromClient('c1', 1, set('x', 1)), get('x')],
        results: [okNull, anyResult, found(2)],
        because:
          "A request with a lower seq than the client's latest is never executed, even if it is not a duplicate.",
      }),
      ...followerAndLeaderRows({
        name: 'request 2 arrives after requests 1 and 3',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 3, set('x', 3)),
          fromClient('c1', 2, set('x', 2)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, found(3)],
        because:
          'The client abandoned request 2 and sent request 3. A seq below the latest is never executed, even if it has no saved result.',
      }),
      ...followerAndLeaderRows({
        name: 'request 2 arrives after request 3, which was a no-op',
        log: [fromClient('c1', 1, set('x', 1)), fromClient('c1', 3, noop), fromClient('c1', 2, set('x', 2)), get('x')],
        results: [okNull, okNull, anyResult, found(1)],
        because:
          'The no-op has a clientId and seq 3, so it updates the session. The late request 2 must not be executed.',
      }),
      ...followerAndLeaderRows({
        name: 'request 0 comes after request 1',
        tags: ['seq-zero'],
        log: [fromClient('c1', 1, set('x', 1)), fromClient('c1', 0, set('x', 0)), get('x')],
        results: [okNull, anyResult, found(1)],
        because: '0 is a valid seq. Entry 2 belongs to a session whose latest seq is 1, so it is not executed.',
      }),
      ...followerAndLeaderRows({
        name: 'a duplicate of an old request, and then a retry of the latest request',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, cas('x', 1, 2)),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, cas('x', 1, 2)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, okNull, found(2)],
        because:
          'The old duplicate must not change the session, so the retry of request 2 still gets its stored result.',
      }),
      ...followerAndLeaderRows({
        name: 'two old requests, and then a new request',
        log: [
          fromClient('c1', 3, set('x', 3)),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, set('x', 2)),
          fromClient('c1', 4, get('x')),
        ],
        results: [okNull, anyResult, anyResult, found(3)],
        because: "An old request must not lower the session's seq, so neither request 1 nor request 2 is executed.",
      }),
    ],
  });
  await sample(randomCommits, 6);
  await sample(randomBacklog, 1);
});

const hasSessions: Check = (outcomes) => {
  const sessions = outcomes.at(-1)?.state.sessions ?? {};
  return canonicalText(sessions) === canonicalText({})
    ? plainProblem('state.sessions is still empty; expected a session for client c1', wrong.state('sessions'))
    : undefined;
};

const stepDown: Call = { call: 'onSteppedDown', sets: { role: 'follower', currentTerm: 3, leaderId: null } };
const leaderOfTerm4: Call['sets'] = { role: 'leader', currentTerm: 4, leaderId: 'S1' };

/** A retry that reaches the leader of term 4 becomes an entry of that term. */
const retriedInTerm4 = [
  ...logOf(retryExamples.separately.log.slice(0, 2)),
  ...logOf(retryExamples.separately.log.slice(2), 4),
];

interface Retry {
  readonly name: (when: string) => string;
  /** Ends with a retry and a read of x. The snapshot covers the first three entries. */
  readonly log: LogEntry[];
  /** The value of x if the retry is wrongly executed. */
  readonly valueIfReexecuted: number;
  readonly because: string;
}

const retriesAfterSnapshot: readonly Retry[] = [
  {
    name: (when) =>
      `a snapshot with request 1 of c1 is installed ${when} after entry 1 is committed; entry 6 is a retry`,
    log: [...snapshottedLog, ...logOf([fromClient('c1', 1, set('x', 3)), get('x')])],
    valueIfReexecuted: 3,
    because:
      'A snapshot (task 9) may replace state.sessions while an entry is being applied. A retry of a request in those sessions must not be executed.',
  },
  {
    name: (when) =>
      `a snapshot with request 2 of c1 is installed ${when} after its request 1 is committed; entry 4 is a retry of request 2`,
    log: logOf([
      fromClient('c1', 1, set('x', 1)),
      fromClient('c1', 2, set('x', 2)),
      set('x', 3),
      fromClient('c1', 2, set('x', 2)),
      get('x'),
    ]),
    valueIfReexecuted: 2,
    because:
      "A snapshot (task 9) may arrive while an entry is being applied. If the snapshot covers that entry, leave the snapshot's sessions unchanged.",
  },
];

const retryRow = (
  { name, log, valueIfReexecuted, because }: Retry,
  snapshot: Partial<RaftState>,
  timers: number,
): Row => ({
  name: name(timers === 0 ? 'right' : 'one timer event'),
  tags: ['snapshot'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log },
  calls: [
    { ...commitTo(1), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: log.length } },
  ],
  check: (outcomes) =>
    matchesExpected(appliedIn(outcomes).find(({ index }) => index === log.length)?.result, found(valueIfReexecuted))
      ? plainProblem(
          `entry ${log.length}, get "x", returned ${valueIfReexecuted}, the value in the retried put; expected the value of the later put`,
          wrong.action('apply', { index: log.length }, 'result'),
        )
      : undefined,
  because,
});

test('keeps sessions in state.sessions across role changes and snapshots', async () => {
  await table({
    rule: raftRules.sessions,
    rows: [
      {
        name: "a follower applies a client's request",
        tags: ['sessions-in-state'],
        state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: logOf([fromClient('c1', 1, set('x', 1))]) },
        calls: [commitTo(1)],
        check: hasSessions,
        because:
          'Sessions are replicated state. Keep them in state.sessions, so that they are copied along with the state machine.',
      },
      {
        name: "the leader applies a client's request",
        tags: ['sessions-in-state'],
        state: {
          currentTerm: 2,
          role: 'leader',
          leaderId: 'S1',
          log: logOf([fromClient('c1', 1, set('x', 1))]),
          waiting: [waiter(1, 2, 101)],
        },
        calls: [commitTo(1)],
        check: hasSessions,
        because:
          'Sessions are replicated state. Keep them in state.sessions, so that they are copied along with the state machine.',
      },
      {
        name: 'a leader executes a request and steps down; then the retry is committed',
        tags: ['retry-after-role-change'],
        state: {
          currentTerm: 2,
          role: 'leader',
          log: logOf(retryExamples.separately.log),
          waiting: [waiter(1, 2, 101)],
        },
        calls: [commitTo(1), stepDown, commitTo(2), commitTo(4)],
        check: applies(logOf(retryExamples.separately.log), retryExamples.separately.results),
        because: 'Sessions survive a change of leader, so the request must not be executed again.',
      },
      {
        name: 'a follower executes a request and becomes leader; then the retry arrives',
        tags: ['retry-after-role-change'],
        state: { currentTerm: 2, role: 'follower', log: retriedInTerm4.slice(0, 2) },
        calls: [
          commitTo(1),
          {
            ...commitTo(4),
            sets: { ...leaderOfTerm4, log: retriedInTerm4, commitIndex: 4, waiting: [waiter(3, 4, 103)] },
          },
        ],
        check: allOf(applies(retriedInTerm4, retryExamples.separately.results), expectReplies([[103, okNull]])),
        because:
          'A server must record sessions as a follower too, so that it can answer a retry with the stored result once it leads.',
      },
    ],
  });
  const snapshotCases: (readonly [Retry, Partial<RaftState>])[] = [];
  for (const retry of retriesAfterSnapshot) snapshotCases.push([retry, await buildSnapshotState(retry.log)]);
  await table({
    rule: raftRules.sessions,
    rows: [0, 1].flatMap((timers) => snapshotCases.map(([retry, snapshot]) => retryRow(retry, snapshot, timers))),
  });
  await sample(randomSnapshot, 2);
  await table({
    rule: raftRules.answers,
    rows: [
      {
        name: "another client's retry has replaced the entry for which a client waits",
        state: { currentTerm: 4, role: 'follower', log: retriedInTerm4, waiting: [waiter(3, 2, 103)] },
        calls: [commitTo(4)],
        check: expectReplies([], [[103, anyFailure]]),
        because: "Entry 3 is a retry, but not this client's entry. So the client must not get the stored result.",
      },
    ],
  });
});

test('sends each waiting client the result of its own entry', () =>
  table({
    rule: raftRules.answers,
    rows: [
      ...basicExamples.map((example) =>
        leaderRow({
          ...example,
          tags: ['own-entries'],
          because: 'When an entry is applied, its client must get the result once, and leave state.waiting.',
        }),
      ),
      {
        name: "one client's entry is committed, and another client's entry is not",
        tags: ['own-entries'],
        state: {
          currentTerm: 2,
          role: 'leader',
          log: logOf([get('x'), get('x'), get('x')]),
          waiting: [waiter(3, 2, 103), waiter(1, 2, 101)],
        },
        calls: [commitTo(2)],
        check: allOf(
          applies(logOf([get('x'), get('x')]), [okNull, okNull]),
          expectReplies([[101, okNull]]),
          dropsNoRequest([103]),
          removesAnswered,
        ),
        because:
          'Entries 1 and 2 must be applied, and the client of entry 1 must get its result. The client of entry 3 must keep waiting.',
      },
      {
        name: 'entry 2 of term 2 was overwritten by entry 2 of term 3',
        state: {
          currentTerm: 3,
          role: 'follower',
          log: [...logOf([set('x', 'a')]), ...logOf([get('x')], 3)],
          waiting: [waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([], [[102, anyFailure]]),
        because:
          "A different entry replaced this client's entry at the same index, so the client must not get the new entry's result.",
      },
      {
        name: 'entry 2 of term 3 was overwritten by an entry of an earlier term',
        state: {
          currentTerm: 4,
          role: 'follower',
          log: logOf([set('x', 'a'), get('x')], 1),
          waiting: [waiter(2, 3, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([], [[102, anyFailure]]),
        because: 'An entry with a different term is a different entry, even if its term is earlier (Fig. 8).',
      },
      {
        name: "two clients wait for index 2; the second client's entry has replaced the first client's entry",
        state: {
          currentTerm: 4,
          role: 'leader',
          log: [...logOf([set('x', 'a')]), ...logOf([get('x')], 4)],
          waiting: [waiter(2, 2, 102), waiter(2, 4, 104)],
        },
        calls: [commitTo(2)],
        check: expectReplies([[104, found('a')]], [[102, anyFailure]]),
        because: 'Entry 2 of term 4 belongs to the second client, so only that client gets the result.',
      },
      {
        name: 'two clients wait for index 2, and the newer client comes first in state.waiting',
        state: {
          currentTerm: 4,
          role: 'leader',
          log: [...logOf([set('x', 'a')]), ...logOf([get('x')], 4)],
          waiting: [waiter(2, 4, 104), waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([[104, found('a')]], [[102, anyFailure]]),
        because: "Index and term together identify a client's entry, regardless of the order of state.waiting.",
      },
      {
        name: 'state.waiting is not sorted by index',
        state: {
          currentTerm: 2,
          role: 'leader',
          log: logOf([set('x', 'a'), get('x'), cas('x', 'b', 'c')]),
          waiting: [waiter(3, 2, 103), waiter(1, 2, 101), waiter(2, 2, 102)],
        },
        calls: [commitTo(3)],
        check: allOf(
          expectReplies([
            [101, okNull],
            [102, found('a')],
            [103, anyFailure],
          ]),
          removesAnswered,
        ),
        because: 'Match a waiting client to its entry by index and term, not by its position in state.waiting.',
      },
      {
        name: "the applied entry has the client's term, but a different index",
        state: { currentTerm: 2, role: 'leader', log: logOf([set('x', 'a'), get('x')]), waiting: [waiter(2, 2, 102)] },
        calls: [commitTo(1)],
        check: allOf(expectReplies([]), dropsNoRequest([102])),
        because: 'The client waits for entry 2, so it must not get the result of entry 1, even though the terms match.',
      },
      {
        name: "a client's command fails in the state machine",
        state: {
          currentTerm: 2,
          role: 'leader',
          log: logOf([set('x', 'a'), cas('x', 'b', 'c')]),
          waiting: [waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: allOf(expectReplies([[102, anyFailure]]), repliesNoUnknown),
        because:
          'A failure is a result too, so the client must get it. "unknown" would mean that the command may have taken effect.',
      },
      {
        name: "a client's entry was overwritten, and state.waiting is checked after the new entry is applied",
        state: { currentTerm: 3, role: 'follower', log: logOf([set('x', 'a')], 3), waiting: [waiter(1, 2, 101)] },
        calls: [commitTo(1)],
        check: allOf(expectReplies([], [[101, anyFailure]]), removesAnswered),
        because: 'A client that gets "unknown" must leave state.waiting too, or it could get a second reply.',
      },
    ],
  }));

interface StepDownExample {
  readonly name: string;
  readonly state: Partial<RaftState>;
  readonly calls?: readonly Call[];
  readonly check: Check;
  readonly because: string;
}

const threeEntries = logOf([set('x', 1), set('x', 2), get('x')]);

const deposedRow = ({ name, state, calls = [stepDown], check, because }: StepDownExample): Row => ({
  name,
  state: { currentTerm: 2, role: 'leader', log: threeEntries, ...state },
  calls,
  check,
  because,
});

const resultsByRequest = [
  [101, okNull],
  [102, okNull],
  [103, found(2)],
] as const;

/**
 * Builds a row in which the leader steps down after `timers` timers have fired. Each client must get either its result
 * or "unknown", never both.
 */
const deposedWhileApplying = (timers: number): Row =>
  deposedRow({
    name: `the leader starts to apply three entries, and steps down after ${timers} ${timers === 1 ? 'turn' : 'turns'} of the event loop`,
    state: { waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
    calls: [{ ...commitTo(3), mayWait: true, timers }, stepDown],
    check: allOf(
      applies(threeEntries, [okNull, okNull, found(2)]),
      expectReplies(
        [],
        resultsByRequest.flatMap(([request, result]) => [
          [request, result] as const,
          [request, unknownOutcome] as const,
        ]),
      ),
      expectReplies(resultsByRequest.map(([request]) => [request, anyResult])),
      removesAnswered,
    ),
    because:
      'The server must apply all three entries. Each client must get exactly one reply: its result, or "unknown".',
  });

/**
 * Catches code that keeps clients of committed entries waiting after a step-down, although a snapshot may skip those
 * entries.
 */
const snapshotAfterStepDown = (snapshot: Partial<RaftState>): Row =>
  tagged(
    'snapshot',
    deposedRow({
      name: 'the leader steps down while it applies three entries, and then installs a snapshot that covers them',
      state: { log: snapshottedLog, waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
      calls: [
        { ...commitTo(3), mayWait: true, timers: 0 },
        { ...stepDown, mayWait: true, timers: 0 },
        { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: 5 } },
      ],
      check: allOf(expectReplies([101, 102, 103].map((request) => [request, anyResult])), removesAnswered),
      because:
        'From task 9 on, a snapshot can replace a committed entry before this server applies it. So when the leader steps down, also reply "unknown" to clients whose entries are committed.',
    }),
  );

test("replies 'unknown' to waiting clients when it steps down", async () => {
  await table({
    rule: raftRules.unknownOutcome,
    rows: [
      tagged(
        'uncommitted-waiters',
        deposedRow({
          name: 'one client waits for an entry that is not committed',
          state: {
            log: logOf(Array<Command>(10).fill(noop)),
            commitIndex: 9,
            lastApplied: 9,
            waiting: [waiter(10, 2, 110)],
          },
          check: allOf(expectReplies([[110, unknownOutcome]]), removesAnswered),
          because:
            "The next leader may commit or overwrite the client's entry, so reply that the outcome is unknown. The client then leaves state.waiting.",
        }),
      ),
      tagged(
        'uncommitted-waiters',
        deposedRow({
          name: 'three clients wait for entries that are not committed',
          state: { waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
          check: allOf(
            expectReplies([
              [101, unknownOutcome],
              [102, unknownOutcome],
              [103, unknownOutcome],
            ]),
            removesAnswered,
          ),
          because: 'Reply to every waiting client that the outcome is unknown, and empty state.waiting.',
        }),
      ),
      deposedRow({
        name: "one client's entry is committed before the leader steps down, and another's is not",
        state: { waiting: [waiter(1, 2, 101), waiter(3, 2, 103)] },
        calls: [commitTo(2), stepDown],
        check: allOf(
          expectReplies([
            [101, okNull],
            [103, unknownOutcome],
          ]),
          removesAnswered,
        ),
        because:
          'The first client must get its result when entry 1 is applied. The other must get "unknown" when the leader steps down.',
      }),
      deposedRow({
        name: 'no client is waiting',
        state: { waiting: [] },
        check: expectReplies([]),
        because: 'No client is waiting, so there is no reply to send.',
      }),
      deposedRow({
        name: "a waiting client's entry is committed after the leader steps down",
        state: { waiting: [waiter(3, 2, 103)] },
        calls: [stepDown, commitTo(3)],
        check: allOf(applies(threeEntries, [okNull, okNull, found(2)]), expectReplies([[103, unknownOutcome]])),
        because:
          'The client must get "unknown" when the leader steps down, and no second reply when its entry is applied.',
      }),
      ...[0, 1, 2, 3].map(deposedWhileApplying),
    ],
  });
  await table({
    rule: raftRules.applying,
    rows: [
      tagged(
        'overlapping-calls',
        deposedRow({
          name: 'the leader steps down while it applies an entry, and then learns of more commits',
          state: {},
          calls: [{ ...commitTo(1), mayWait: true, timers: 0 }, { ...stepDown, mayWait: true, timers: 0 }, commitTo(3)],
          check: applies(threeEntries, [okNull, okNull, found(2)]),
          because: "A step-down doesn't stop the state machine, which must still get one entry at a time.",
        }),
      ),
    ],
  });
  await table({ rule: raftRules.unknownOutcome, rows: [snapshotAfterStepDown(await buildSnapshotState())] });
});
