import {
  figure7,
  logOf,
  persistsBeforeReply,
  plainProblem,
  raftRules,
  table,
  tagged,
  test,
  wrong,
  type Row,
} from '#harness/suite';
import type { AppendEntries, AppendEntriesReply, Index, LogEntry, RaftState, Term } from '#tasks/task-02-log-matching';
import { appendFromLog } from './messages.ts';

type Log = readonly LogEntry[];
type Check = NonNullable<Row['check']>;

interface Example {
  readonly name: string;
  /** The initial state of S2. */
  readonly initialState: Partial<RaftState>;
  /** Messages delivered before `message`. */
  readonly earlierMessages?: readonly AppendEntries[];
  readonly message: AppendEntries;
  readonly success: boolean;
  /** The expected term of the reply. Defaults to the message's term. */
  readonly term?: Term;
  readonly leaves?: Partial<RaftState>;
  readonly check?: Check;
  readonly because: string;
  readonly explains?: readonly string[];
}

function row({
  name,
  initialState,
  earlierMessages = [],
  message,
  success,
  term = message.term,
  leaves,
  check,
  ...reason
}: Example): Row {
  return {
    name,
    self: 'S2',
    state: initialState,
    calls: [...earlierMessages, message].map((request) => ({ call: 'onAppendEntries', with: request })),
    returns: { term, success },
    ...(leaves && { leaves }),
    ...(check && { check }),
    ...reason,
    reasons: {
      term: "Every reply carries the server's currentTerm, after the server has adopted any higher term.",
      ...(success &&
        (leaves ?? check) && {
          success:
            'The term is not stale, and the logs match at prevLogIndex, so the follower must accept the message.',
        }),
      ...(!success &&
        check && {
          log: "A rejected message must not store entries, or delete any that don't conflict with the leader's log.",
        }),
    },
  };
}

type MaybeLog = readonly (LogEntry | undefined)[];

const formatTerms = (log: MaybeLog): string => `[${log.map((entry) => entry?.term ?? '?').join(' ')}]`;

/** Requires `log` to be unchanged, except that entries from index `conflict` on may be truncated. */
function preservesLog(log: Log, conflict: Index | undefined): Check {
  return (outcomes) => {
    const after: MaybeLog = outcomes.at(-1)?.state.log ?? [];
    const minLength = conflict === undefined ? log.length : conflict - 1;
    const isPrefix = after.every((entry, i) => entry?.term === log[i]?.term);
    if (isPrefix && after.length >= minLength) return undefined;
    return plainProblem(
      `the log ${formatTerms(log)} became ${formatTerms(after)}, although the message was rejected`,
      wrong.state('log'),
    );
  };
}

/** Setup for rows in which S1 is re-elected with a different log, so anything S2 has cached about S1's log is stale. */
const reelectedLeader = {
  initialState: { currentTerm: 1 },
  earlierMessages: [appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 0, count: 3 })],
} as const;

const deposedLeader: Omit<Example, 'because'> = {
  name: 'the leader of term 3 hears from the leader of term 4',
  initialState: {
    currentTerm: 3,
    role: 'leader',
    votedFor: 'S2',
    log: logOf(1, 3),
    nextIndex: {},
    matchIndex: {},
  },
  message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 1, count: 1 }),
  success: true,
};

/** Heartbeats from a current leader that fail the consistency check. */
const mismatchRows: readonly Row[] = [
  tagged(
    'candidate-same-term',
    row({
      name: 'a candidate with a short log hears from the leader of its own term',
      initialState: { currentTerm: 4, role: 'candidate', votedFor: 'S2', log: logOf(1) },
      message: appendFromLog(logOf(1, 2, 2), { term: 4, prevLogIndex: 3 }),
      success: false,
      leaves: { role: 'follower', currentTerm: 4, votedFor: 'S2' },
      because:
        "The logs don't match, so the server must reject the message. It must still follow the leader of term 4, and keep votedFor.",
    }),
  ),
  row({
    name: 'a follower in term 3 with a short log hears from the leader of term 8',
    initialState: { currentTerm: 3, votedFor: 'S4', log: logOf(1) },
    message: appendFromLog(logOf(1, 2, 2), { term: 8, prevLogIndex: 3 }),
    success: false,
    leaves: { currentTerm: 8, votedFor: null, role: 'follower', log: logOf(1) },
    because:
      'A server adopts a higher term before it compares the logs, so it keeps that term even when it rejects the message.',
  }),
  row({
    name: 'a candidate in term 3 with a conflicting entry 2 hears from the leader of term 4',
    initialState: { currentTerm: 3, role: 'candidate', votedFor: 'S2', log: logOf(1, 2) },
    message: appendFromLog(logOf(1, 3), { term: 4, prevLogIndex: 2 }),
    success: false,
    leaves: { currentTerm: 4, votedFor: null, role: 'follower' },
    because:
      'Entry 2 has a different term, so the server must reject the message. It must still adopt term 4 and become a follower.',
  }),
];

/** Leaves `success` to the test of the consistency check. */
const withoutSuccess = (example: Row): Row => ({ ...example, returns: { term: example.leaves?.currentTerm } });

test('rejects stale leaders and follows the current leader', () =>
  table({
    rule: raftRules.currentLeader,
    rows: [
      row({
        name: 'a follower in term 5 hears from the leader of term 4',
        initialState: { currentTerm: 5, votedFor: 'S3', log: logOf(1, 2), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1, leaderCommit: 2 }),
        success: false,
        term: 5,
        leaves: { currentTerm: 5, votedFor: 'S3', log: logOf(1, 2), commitIndex: 1 },
        because: 'Reject a message from the stale term 4: reply with the current term and change nothing.',
      }),
      row({
        name: 'a follower in term 5 gets an AppendEntries from term 4 that would overwrite entry 2',
        initialState: { currentTerm: 5, log: logOf(1, 5), commitIndex: 2 },
        message: appendFromLog(logOf(1, 4), { term: 4, prevLogIndex: 1, count: 1, leaderCommit: 1 }),
        success: false,
        term: 5,
        leaves: { log: logOf(1, 5), commitIndex: 2 },
        because: 'Entry 2 of term 5 may be committed, so a stale leader must not replace it.',
      }),
      row({
        name: 'a candidate in term 10 hears from the leader of term 9',
        initialState: { currentTerm: 10, role: 'candidate', votedFor: 'S2', log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 9, prevLogIndex: 1 }),
        success: false,
        term: 10,
        leaves: { role: 'candidate', currentTerm: 10, votedFor: 'S2' },
        because: "A candidate steps down only if the leader's term is equal to or higher than the candidate's term.",
      }),
      tagged(
        'candidate-same-term',
        row({
          name: 'a candidate hears from the leader of its own term',
          initialState: { currentTerm: 4, role: 'candidate', votedFor: 'S2', log: logOf(1, 2) },
          message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 2 }),
          success: true,
          leaves: { role: 'follower', currentTerm: 4, votedFor: 'S2' },
          because:
            'Another server won term 4, so the candidate becomes a follower. It must keep votedFor, or it could vote twice in that term.',
          explains: ['state'],
        }),
      ),
      row({
        name: 'a follower in term 9 hears from the leader of term 10',
        initialState: { currentTerm: 9, votedFor: 'S4', log: logOf(1, 2) },
        message: appendFromLog(logOf(1, 2), { term: 10, prevLogIndex: 2 }),
        success: true,
        leaves: { currentTerm: 10, votedFor: null, role: 'follower' },
        because: 'This server adopts the higher term, and has not voted in it yet.',
        explains: ['state', 'term'],
      }),
      ...mismatchRows.map(withoutSuccess),
      row({
        ...deposedLeader,
        leaves: { role: 'follower', currentTerm: 4, votedFor: null },
        because: 'The old leader must follow the new one.',
        explains: ['state'],
      }),
      row({
        name: 'a follower voted for S1 in term 2, and hears from S1 in term 3',
        initialState: { currentTerm: 2, votedFor: 'S1', log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 3, prevLogIndex: 1 }),
        success: true,
        leaves: { currentTerm: 3, votedFor: null },
        because: 'A vote belongs to one term, and this server has not voted in term 3.',
        explains: ['votedFor'],
      }),
      tagged(
        'follower-same-term',
        row({
          name: 'a follower voted for S3 in term 2, and hears from S1 in the same term',
          initialState: { currentTerm: 2, votedFor: 'S3', log: logOf(1) },
          message: appendFromLog(logOf(1), { term: 2, prevLogIndex: 1 }),
          success: true,
          leaves: { votedFor: 'S3' },
          because: 'This server must keep votedFor, or it could vote twice in term 2.',
          explains: ['votedFor'],
        }),
      ),
    ],
  }));

interface Figure7Follower {
  readonly letter: 'a' | 'b' | 'c' | 'd' | 'e' | 'f';
  /** The last index at which the follower's log matches the leader's. */
  readonly lastMatchingIndex: Index;
}

const figure7Followers: readonly Figure7Follower[] = [
  { letter: 'a', lastMatchingIndex: 9 },
  { letter: 'b', lastMatchingIndex: 4 },
  { letter: 'c', lastMatchingIndex: 10 },
  { letter: 'd', lastMatchingIndex: 10 },
  { letter: 'e', lastMatchingIndex: 5 },
  { letter: 'f', lastMatchingIndex: 3 },
];

/** The leader of Fig. 7 after its first client command in term 8. */
const figure7Leader: Log = [...figure7.leader, ...logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8).slice(10)];

/** Builds a row in which a follower of Fig. 7 receives one message from the leader of term 8. */
function figure7Row({ letter, lastMatchingIndex }: Figure7Follower, prevLogIndex: Index, count: number): Row {
  const log = figure7[letter];
  const success = prevLogIndex <= lastMatchingIndex;
  const followerTerm = log[prevLogIndex - 1]?.term;
  const leaderTerm = figure7Leader[prevLogIndex - 1]?.term;
  const nextEntryMatches = log[prevLogIndex]?.term === leaderTerm;
  const explanation =
    prevLogIndex === 0
      ? 'Every log matches at prevLogIndex 0.'
      : success
        ? `Entry ${prevLogIndex} has term ${followerTerm} in both logs, so the logs match up to that entry.`
        : followerTerm === undefined
          ? `Log (${letter}) ends at entry ${log.length}, so it has no entry at prevLogIndex ${prevLogIndex}.`
          : `Entry ${prevLogIndex} has term ${followerTerm} in log (${letter}) but term ${leaderTerm} in the leader's log, so the consistency check fails.`;
  return {
    ...row({
      name: `log (${letter}) of Raft Fig. 7, prevLogIndex ${prevLogIndex}, ${count === 0 ? 'heartbeat' : "with the rest of the leader's log"}`,
      initialState: { currentTerm: 7, log: [...log] },
      message: appendFromLog(figure7Leader, { term: 8, prevLogIndex, count }),
      success,
      ...(success
        ? { leaves: { log: count === 0 ? [...log] : [...figure7Leader] } }
        : { check: preservesLog(log, followerTerm === undefined ? undefined : prevLogIndex) }),
      because: explanation,
    }),
    tags: [
      ...(prevLogIndex > log.length ? ['beyond-log-end'] : []),
      ...(prevLogIndex > 0 && followerTerm !== undefined
        ? [nextEntryMatches === success ? 'next-entry-agrees' : 'next-entry-misleads']
        : []),
      ...(count === 0 ? ['heartbeat'] : []),
      ...(count > 0 && prevLogIndex < lastMatchingIndex ? ['known-entries'] : []),
    ],
  };
}

const everyIndex: readonly Index[] = [10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0];

const firstEntryRow = tagged(
  'first-entry',
  row({
    name: 'the very first entry reaches an empty log',
    initialState: { currentTerm: 1 },
    message: appendFromLog(logOf(1), { term: 1, prevLogIndex: 0, count: 1 }),
    success: true,
    leaves: { log: logOf(1) },
    because: 'prevLogIndex 0 with prevLogTerm 0 matches every log.',
  }),
);

const entryRows: readonly Row[] = [
  ...figure7Followers.flatMap((follower) =>
    everyIndex.map((index) => figure7Row(follower, index, figure7Leader.length - index)),
  ),
  row({
    name: "the follower's entry at prevLogIndex has a higher term than prevLogTerm",
    initialState: { currentTerm: 4, log: logOf(1, 3, 3) },
    message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1 }),
    success: false,
    check: preservesLog(logOf(1, 3, 3), 2),
    because: 'Two entries at the same index match only if their terms are equal. A higher term is also a mismatch.',
  }),
  tagged(
    'same-leader-again',
    row({
      ...reelectedLeader,
      name: 'S1 sent entries with terms [1 2 2] in term 2, and now leads term 4 with log [1 3 3 4]',
      message: appendFromLog(logOf(1, 3, 3, 4), { term: 4, prevLogIndex: 3, count: 1 }),
      success: false,
      check: preservesLog(logOf(1, 2, 2), 3),
      because:
        "A match found in term 2 doesn't hold in term 4, even with the same leader: its log may have changed in between.",
    }),
  ),
];

const heartbeatRows: readonly Row[] = [
  row({
    name: 'a heartbeat reaches an empty log',
    initialState: { currentTerm: 1 },
    message: appendFromLog([], { term: 1, prevLogIndex: 0 }),
    success: true,
    leaves: { log: [] },
    because: 'Two empty logs match.',
  }),
  ...figure7Followers.flatMap((follower) => everyIndex.map((index) => figure7Row(follower, index, 0))),
  row({
    name: "a heartbeat; the follower's entry at prevLogIndex has a higher term than prevLogTerm",
    initialState: { currentTerm: 4, log: logOf(1, 3, 3) },
    message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 2 }),
    success: false,
    check: preservesLog(logOf(1, 3, 3), 2),
    because: "This server's entry 2 has term 3 and differs from the leader's, so it must not reply with success.",
  }),
];

/** Step 1 stores nothing, so its tests check only the reply. Steps 2 and 3 run the same rows, and check the log. */
const onlyReply = (example: Row): Row => ({ ...example, leaves: {}, check: () => undefined });

/** Replaces the reason for a row's reply with the reason for its log. */
const aboutLog =
  (because: string) =>
  (example: Row): Row => ({ ...example, because });

const hasKnownEntries = ({ tags = [] }: Row): boolean => tags.includes('known-entries');

test('rejects entries unless prevLogIndex and prevLogTerm match its log', () =>
  table({
    rule: raftRules.consistencyCheck,
    rows: [firstEntryRow, ...entryRows].map(onlyReply),
  }));

/**
 * Rejects only hints that can make a leader repeat the rejected message for ever. A conflictIndex that is too low only
 * costs bandwidth, and a conflictTerm below 1 may stand for "none".
 */
function hintRow(log: Log, prevLogIndex: Index): Row {
  const ownTerm = log[prevLogIndex - 1]?.term;
  return {
    name: `optional hints from the log ${formatTerms(log)}, for prevLogIndex ${prevLogIndex}`,
    self: 'S2',
    state: { currentTerm: 4, log: [...log] },
    calls: [{ call: 'onAppendEntries', with: appendFromLog(logOf(1, 3, 3, 3), { term: 4, prevLogIndex }) }],
    check([outcome]) {
      const { success, conflictIndex = 0, conflictTerm = 0 } = (outcome?.result ?? {}) as Partial<AppendEntriesReply>;
      if (success !== false) return undefined;
      if (conflictIndex > prevLogIndex)
        return plainProblem(
          `conflictIndex is ${conflictIndex}; expected at most ${prevLogIndex}`,
          wrong.result('conflictIndex'),
        );
      if (ownTerm !== undefined && conflictTerm > ownTerm)
        return plainProblem(`conflictTerm is ${conflictTerm}; expected ${ownTerm}`, wrong.result('conflictTerm'));
      return undefined;
    },
    because: 'Hints must lead the leader to an earlier entry. Otherwise it may repeat the rejected message for ever.',
  };
}

const hintRows: readonly Row[] = [hintRow(logOf(1), 2), hintRow(logOf(1, 2, 2, 2), 2), hintRow(logOf(1, 2, 2, 2), 4)];

test('runs the consistency check on heartbeats too', () =>
  table({
    rule: raftRules.consistencyCheck,
    rows: [...heartbeatRows, ...mismatchRows].map(onlyReply).concat(hintRows),
  }));

/** The log after a client retried with the next leader: the same commands in a different term. */
const retriedLog = logOf(1, 2, 2).map((entry, i): LogEntry => (i === 0 ? entry : { ...entry, term: 3 }));

const sameCommandRows = [
  row({
    name: "a conflicting entry has the same command as the leader's entry",
    initialState: { currentTerm: 2, log: logOf(1, 2, 2) },
    message: appendFromLog(retriedLog, { term: 3, prevLogIndex: 1, count: 1 }),
    success: true,
    leaves: { log: retriedLog.slice(0, 2) },
    because:
      "Entry 2 has term 2 in the follower's log and term 3 in the leader's log. Different terms are a conflict, even if the commands are equal.",
  }),
  row({
    name: "two conflicting entries have the same commands as the leader's entries",
    initialState: { currentTerm: 3, log: logOf(1, 2, 2) },
    message: appendFromLog(retriedLog, { term: 3, prevLogIndex: 0, count: 3 }),
    success: true,
    leaves: { log: retriedLog },
    because:
      "Entries 2 and 3 have term 2 in the follower's log and term 3 in the leader's log. Replace both entries, even though the commands are equal.",
  }),
];

test('deletes entries only from the first conflict on', () =>
  table({
    rule: raftRules.conflicts,
    rows: [
      tagged(
        'shorter-message',
        row({
          name: 'the log has entries 1 to 3; a late message carries only entry 1',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1) },
          message: appendFromLog(logOf(1), { term: 1, prevLogIndex: 0, count: 1 }),
          success: true,
          leaves: { log: logOf(1, 1, 1) },
          because:
            'The log already has entry 1, and the message does not conflict with entries 2 and 3. Keep entries 2 and 3, because the leader may have counted them as replicated.',
        }),
      ),
      tagged(
        'shorter-message',
        row({
          name: 'the log has entries 1 to 4; a late message carries only entry 2',
          initialState: { currentTerm: 2, log: logOf(1, 2, 2, 2) },
          message: appendFromLog(logOf(1, 2), { term: 2, prevLogIndex: 1, count: 1 }),
          success: true,
          leaves: { log: logOf(1, 2, 2, 2) },
          because:
            'An older message can be shorter. The follower must keep entries 3 and 4, because it may already have confirmed them to the leader.',
        }),
      ),
      tagged(
        'shorter-message',
        row({
          name: 'the log has entries 1 to 4; a late heartbeat has prevLogIndex 1',
          initialState: { currentTerm: 2, log: logOf(1, 2, 2, 2) },
          message: appendFromLog(logOf(1), { term: 2, prevLogIndex: 1 }),
          success: true,
          leaves: { log: logOf(1, 2, 2, 2) },
          because: "This heartbeat has no entries, so it can't cause a conflict or truncate the log.",
        }),
      ),
      row({
        name: 'the same message arrives twice',
        initialState: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 2, 2) },
        because: "The log already has all of the message's entries: reply with success and change nothing.",
      }),
      row({
        name: "the log already has half of the message's entries",
        initialState: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 2, 2, 2, 2), { term: 2, prevLogIndex: 1, count: 4 }),
        success: true,
        leaves: { log: logOf(1, 2, 2, 2, 2) },
        because: 'Keep entries 2 and 3, and append only the new entries 4 and 5.',
      }),
      tagged(
        'shorter-message',
        row({
          name: 'a new leader resends an entry from the middle of the log',
          initialState: { currentTerm: 3, log: logOf(1, 1, 1, 2, 2) },
          message: appendFromLog(logOf(1, 1, 1), { term: 4, prevLogIndex: 1, count: 1 }),
          success: true,
          leaves: { log: logOf(1, 1, 1, 2, 2) },
          because: 'Entry 2 is the same in both logs. The message says nothing about entries 3 to 5, so keep them.',
        }),
      ),
      row({
        name: 'the conflict is not at the first entry of the message',
        initialState: { currentTerm: 2, log: logOf(1, 1, 2, 2, 2) },
        message: appendFromLog(logOf(1, 1, 3, 3), { term: 3, prevLogIndex: 1, count: 3 }),
        success: true,
        leaves: { log: logOf(1, 1, 3, 3) },
        because: 'Entry 2 matches and stays. Entry 3 is the first conflict, so replace everything from entry 3 on.',
      }),
      row({
        name: "the leader's entry has a lower term than the entry that it replaces",
        initialState: { currentTerm: 4, log: logOf(1, 3, 3) },
        message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 1, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 2) },
        because:
          'Any difference in term is a conflict. An entry of term 2 may replace an entry of term 3 (Raft Fig. 8).',
      }),
      ...sameCommandRows,
      ...entryRows
        .filter(hasKnownEntries)
        .map(
          aboutLog(
            "Keep the entries that match. From the first conflicting or missing entry on, store the message's entries.",
          ),
        ),
    ],
  }));

const longLog = logOf(...Array<Term>(100).fill(1));

test('stores the entries of an accepted message', () =>
  table({
    rule: raftRules.storing,
    rows: [
      { ...firstEntryRow, because: 'A follower must store the entries of a message that it accepts.' },
      row({
        ...deposedLeader,
        leaves: { log: logOf(1, 2) },
        because: 'The old leader must replace its own conflicting entry.',
        explains: ['state'],
      }),
      row({
        name: 'log (f) of Raft Fig. 7; the message carries only entries 4 and 5',
        initialState: { currentTerm: 7, log: [...figure7.f] },
        message: appendFromLog(figure7.leader, { term: 8, prevLogIndex: 3, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 1, 1, 4, 4) },
        because: 'Entry 4 conflicts, so delete entries 4 to 11: the conflicting entry and all later entries.',
      }),
      row({
        name: 'log (e) of Raft Fig. 7; the message carries only entries 6 and 7',
        initialState: { currentTerm: 7, log: [...figure7.e] },
        message: appendFromLog(figure7.leader, { term: 8, prevLogIndex: 5, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 1, 1, 4, 4, 5, 5) },
        because: "Entries 6 and 7 have term 4, so the leader's entries with term 5 must replace them.",
      }),
      row({
        name: 'log (d) of Raft Fig. 7; the message carries entry 11 of term 8',
        initialState: { currentTerm: 7, log: [...figure7.d] },
        message: appendFromLog(figure7Leader, { term: 8, prevLogIndex: 10, count: 1 }),
        success: true,
        leaves: { log: [...figure7Leader] },
        because:
          'Entry 11 conflicts, so delete entries 11 and 12. No valid log has an entry of term 7 after one of term 8.',
      }),
      row({
        name: 'the conflict is at entry 1',
        initialState: { currentTerm: 2, log: logOf(2, 2, 2) },
        message: appendFromLog(logOf(3), { term: 3, prevLogIndex: 0, count: 1 }),
        success: true,
        leaves: { log: logOf(3) },
        because: "No entry matches the leader's, so the whole log is replaced.",
      }),
      row({
        name: 'only the last entry conflicts',
        initialState: { currentTerm: 3, log: logOf(1, 2, 3) },
        message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 2, 4) },
        because: "The leader's entry 3 (term 4) must replace the follower's entry 3 (term 3).",
      }),
      ...entryRows
        .filter((example) => !hasKnownEntries(example))
        .map(aboutLog('Only an accepted message stores its entries. They replace everything after prevLogIndex.')),
      ...heartbeatRows.map(aboutLog('An empty heartbeat must not add or delete any entries after prevLogIndex.')),
      {
        ...row({
          name: 'a message carries 100 entries',
          initialState: { currentTerm: 1 },
          message: appendFromLog(longLog, { term: 1, prevLogIndex: 0, count: longLog.length }),
          success: true,
          leaves: { log: longLog },
          because: "A success confirms all of the message's entries, so the log must hold all of them.",
        }),
        shown: ['S2 has an empty log', 'onAppendEntries(a message with entries 1 to 100)'],
      },
    ],
  }));

interface CommitExample {
  readonly name: string;
  readonly initialState: Partial<RaftState>;
  readonly message: AppendEntries;
  readonly success?: boolean;
  readonly commitIndex: Index;
  readonly because: string;
}

const commitRow = ({ commitIndex, success = true, ...example }: CommitExample): Row =>
  row({ ...example, success, leaves: { commitIndex }, explains: ['commitIndex'] });

test('never raises commitIndex past the last entry that a message verifies', () =>
  table({
    rule: raftRules.followerCommit,
    rows: [
      tagged(
        'commit-beyond-verified',
        commitRow({
          name: 'the log has three entries, and a heartbeat verifies only entry 1',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1) },
          message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, leaderCommit: 3 }),
          commitIndex: 1,
          because:
            "The leader has committed three entries, but only entry 1 of this log is known to match the leader's log.",
        }),
      ),
      tagged(
        'commit-beyond-verified',
        commitRow({
          name: 'the log has three entries, and a message verifies only entries 1 and 2',
          initialState: { currentTerm: 2, log: logOf(1, 2, 2) },
          message: appendFromLog(logOf(1, 2, 3), { term: 3, prevLogIndex: 1, count: 1, leaderCommit: 3 }),
          commitIndex: 2,
          because:
            "The message verifies the log only up to entry 2. Entry 3 may differ from the leader's, so it can't be committed.",
        }),
      ),
      tagged(
        'commit-beyond-verified',
        commitRow({
          name: 'a heartbeat with prevLogIndex 0',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1) },
          message: appendFromLog(logOf(2, 2, 2), { term: 2, prevLogIndex: 0, leaderCommit: 3 }),
          commitIndex: 0,
          because: 'A heartbeat with prevLogIndex 0 verifies no entry, so commitIndex must stay 0.',
        }),
      ),
      tagged(
        'commit-within-verified',
        commitRow({
          name: 'the leader has committed less than the message verifies',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1) },
          message: appendFromLog(logOf(1, 1, 1), { term: 1, prevLogIndex: 3, leaderCommit: 2 }),
          commitIndex: 2,
          because: "Entry 3 matches the leader's log, but leaderCommit is only 2.",
        }),
      ),
      tagged(
        'commit-beyond-verified',
        commitRow({
          name: 'the leader has committed more than the message verifies',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1) },
          message: appendFromLog(logOf(1, 1, 1, 1, 1), { term: 1, prevLogIndex: 3, leaderCommit: 5 }),
          commitIndex: 3,
          because: 'The message verifies the log only up to entry 3, so commitIndex must stop there.',
        }),
      ),
      commitRow({
        name: 'new entries arrive, and leaderCommit already covers them',
        initialState: { currentTerm: 2, log: logOf(1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 3 }),
        commitIndex: 3,
        because:
          'The message carries both entries, so they are verified, and leaderCommit says that they are committed.',
      }),
      tagged(
        'commit-within-verified',
        commitRow({
          name: 'new entries arrive, and leaderCommit does not cover them yet',
          initialState: { currentTerm: 2, log: logOf(1) },
          message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 1 }),
          commitIndex: 1,
          because: 'The follower must accept the entries. leaderCommit is 1, so commitIndex must become 1.',
        }),
      ),
      tagged(
        'commit-beyond-verified',
        commitRow({
          name: 'commitIndex is 2; a heartbeat has prevLogIndex 1 and leaderCommit 3',
          initialState: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 2 },
          message: appendFromLog(logOf(1, 1, 1), { term: 1, prevLogIndex: 1, leaderCommit: 3 }),
          commitIndex: 2,
          because: 'The message verifies only entry 1, and commitIndex never decreases.',
        }),
      ),
      commitRow({
        name: 'a heartbeat reaches an empty log',
        initialState: { currentTerm: 1 },
        message: appendFromLog([], { term: 1, prevLogIndex: 0 }),
        commitIndex: 0,
        because: 'An empty log has no entry to commit.',
      }),
      commitRow({
        name: "a new leader sends a leaderCommit below the follower's commitIndex",
        initialState: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 2 },
        message: appendFromLog(logOf(1, 1, 1), { term: 2, prevLogIndex: 3, leaderCommit: 0 }),
        commitIndex: 2,
        because: 'A new leader may know of fewer commits than its followers do. commitIndex never decreases.',
      }),
      tagged(
        'same-leader-again',
        row({
          ...reelectedLeader,
          name: 'S1 sent entries with terms [1 2 2] in term 2; its heartbeat in term 4 verifies only entry 1',
          message: appendFromLog(logOf(1, 3, 3), { term: 4, prevLogIndex: 1, leaderCommit: 3 }),
          success: true,
          leaves: { commitIndex: 1 },
          because:
            "The heartbeat verifies only entry 1, so commitIndex must become 1. Another leader may have replaced S1's entries 2 and 3 since term 2.",
        }),
      ),
      commitRow({
        name: 'a message with leaderCommit 3 does not match the log',
        initialState: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 3, leaderCommit: 3 }),
        success: false,
        commitIndex: 1,
        because:
          'The follower must reject this message. A rejected message verifies nothing, so commitIndex must stay 1.',
      }),
      commitRow({
        name: 'one message brings a new term, replaces two entries and commits them',
        initialState: { currentTerm: 1, log: logOf(1, 1, 1, 1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 3 }),
        commitIndex: 3,
        because:
          'The message verifies the entries that it carries, also if they replace others. So both are committed.',
      }),
    ],
  }));

interface WriteExample {
  readonly name: string;
  readonly initialState: Partial<RaftState>;
  readonly message: AppendEntries;
  readonly success?: boolean;
  readonly because: string;
}

const writeRow = ({ success = true, ...example }: WriteExample): Row =>
  row({ ...example, success, check: persistsBeforeReply, explains: ['reply-before-write'] });

test('persists its state before it replies', () =>
  table({
    rule: raftRules.beforeResponding,
    rows: [
      writeRow({
        name: 'a new entry',
        initialState: { currentTerm: 2, log: logOf(1) },
        message: appendFromLog(logOf(1, 2), { term: 2, prevLogIndex: 1, count: 1 }),
        because: "The leader will count this server's copy of entry 2, so the entry must survive a crash.",
      }),
      writeRow({
        name: 'an entry that replaces another',
        initialState: { currentTerm: 3, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 3), { term: 3, prevLogIndex: 1, count: 1 }),
        because: 'The leader will count the new entry 2 as replicated, so a crash must not bring the old entry back.',
      }),
      tagged(
        'term-change-only',
        writeRow({
          name: 'a heartbeat with a higher term',
          initialState: { currentTerm: 2, log: logOf(1) },
          message: appendFromLog(logOf(1), { term: 3, prevLogIndex: 1 }),
          because:
            'currentTerm is persistent. A server that forgot term 3 might follow or elect a leader of term 2 again.',
        }),
      ),
      tagged(
        'term-change-only',
        writeRow({
          name: 'a rejection in a higher term',
          initialState: { currentTerm: 2, log: logOf(1) },
          message: appendFromLog(logOf(1, 2, 2), { term: 3, prevLogIndex: 3 }),
          success: false,
          because: 'The follower must reject the message, but adopt the higher term and persist it before replying.',
        }),
      ),
    ],
  }));
