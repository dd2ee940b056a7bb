import { allOf, figure7, logOf, type Call, type Check, type Row } from '#harness/suite';
import type { Index, RaftState, Term } from '#tasks/task-01-log-replication';
import { appendEntries, backlog, becomeLeader, clientPut, confirmEntry1, confirmLongLog } from './calls.ts';
import { heartbeat, heartbeatsFor2s, logInTerm2, logInTerm4, longLog } from './calls.ts';
import { putCommand, putXInTerm2, rejections, replyTo } from './calls.ts';
import type { Log } from './calls.ts';
import { heartbeatsAreWellFormed, matchIndexIs, prevIndexBetween } from './checks.ts';
import { probesBetween, resendsLostEntry, sendsEntry, wellFormed } from './checks.ts';

interface LeaderCase extends Pick<Row, 'name' | 'tags' | 'inputs' | 'servers' | 'leaves' | 'shown' | 'because'> {
  readonly log: Log;
  readonly term: Term;
  /** Additional state of S1 before it becomes leader. */
  readonly extraState?: Partial<RaftState>;
  /** The row's first call. Defaults to `becomeLeader`. */
  readonly election?: Call;
  /** The calls that follow the election. */
  readonly calls: readonly Call[];
  readonly checks?: readonly Check[];
}

/** The reasons for `wellFormed`, which rows about other rules check too. */
const messageReasons = {
  'malformed-message': "Every AppendEntries has the leader's currentTerm, id and commitIndex, and an array of entries.",
  'prev-index-outside-log': "prevLogIndex is the index of an entry in the leader's log as it is now, or 0.",
  'wrong-prev-term': 'prevLogTerm is the term of the entry at prevLogIndex, or 0 at the start of the log.',
  'wrong-entries':
    "A message may carry only some of the missing entries, but they must follow prevLogIndex in the leader's log.",
};

/**
 * S1 becomes the leader of `term` with `log`, and the calls follow. `leaves` and all `checks` must hold. A solution may
 * track its in-flight requests, so a row must deliver replies only to requests that every correct leader has sent by
 * then.
 */
export function leaderRow({
  log,
  term,
  extraState,
  election = becomeLeader,
  calls,
  checks = [],
  ...row
}: LeaderCase): Row {
  return {
    self: 'S1',
    servers: ['S1', 'S2', 'S3'],
    ...row,
    state: { role: 'leader', currentTerm: term, votedFor: 'S1', log: [...log], ...extraState },
    calls: [election, ...calls],
    check: allOf(...checks),
    reasons: messageReasons,
  };
}

/**
 * Builds a row in which S1 is the leader for the second time. Catches per-follower data that a solution fails to reset,
 * in any field. In S1's first term as leader, S2 acknowledged five entries and S1 sent it a sixth.
 */
export function reelectedRow(example: Pick<LeaderCase, 'name' | 'calls' | 'checks' | 'because'>): Row {
  const firstTermCalls = [heartbeat, replyTo(appendEntries(2, logInTerm2, 5), true), clientPut('w'), heartbeat];
  const reelection: Call = { ...becomeLeader, sets: { role: 'leader', currentTerm: 4, log: [...logInTerm4] } };
  return leaderRow({
    ...example,
    name: `S1 led term 2, lost its entries from that term, and now leads term 4; ${example.name}`,
    log: logInTerm2,
    term: 2,
    calls: [...firstTermCalls, reelection, heartbeat, ...example.calls],
  });
}

const figure7LastMatchingIndex = { a: 9, b: 4, c: 10, d: 10, e: 5, f: 3 } as const satisfies Record<string, Index>;

/** The leader of Raft Fig. 7 must go back to an index at which this follower's log matches its own. */
export function figure7Row(letter: keyof typeof figure7LastMatchingIndex): Row {
  const lastMatchingIndex = figure7LastMatchingIndex[letter];
  const isRejecting = lastMatchingIndex < 10;
  return leaderRow({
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

const LARGE_VALUE_LENGTH = 100_000;

const nineEntries = logOf(1, 1, 1, 1, 1, 1, 1, 1, 1);

/** After a reply, the leader's next messages must continue from what that reply showed. */
export const nextMessageRows: readonly Row[] = [
  leaderRow({
    name: "a client's command, after S2 has confirmed entry 1",
    log: logOf(1),
    term: 2,
    calls: [...confirmEntry1, clientPut('x'), heartbeat],
    checks: [wellFormed, sendsEntry(2)],
    because: 'The leader must send entry 2 to S2, in a message whose prevLogIndex and prevLogTerm describe entry 1.',
  }),
  leaderRow({
    name: 'a command with a very large value, after S2 has confirmed entry 1',
    log: logOf(1),
    term: 2,
    calls: [
      ...confirmEntry1,
      {
        ...clientPut('x', { command: { ...putCommand('x'), value: 'x'.repeat(LARGE_VALUE_LENGTH) } }),
        hasLargeInput: true,
      },
      { ...heartbeat, hasLargeInput: true },
    ],
    checks: [sendsEntry(2)],
    shown: [
      'S1 leads term 2, and S2 has confirmed entry 1',
      `onClientCommand(a put of ${LARGE_VALUE_LENGTH} characters)`,
      'makeAppendEntries("S2")',
    ],
    because: 'The leader must send entry 2, however large it is. Otherwise that entry blocks all later ones.',
  }),
  leaderRow({
    name: 'three commands, after S2 has confirmed entry 1',
    log: logOf(1),
    term: 2,
    calls: [...confirmEntry1, clientPut('x'), heartbeat, clientPut('y'), heartbeat, clientPut('z'), heartbeat],
    checks: [wellFormed, sendsEntry(2)],
    because: 'prevLogIndex and prevLogTerm must describe the entry just before the first entry in the message.',
  }),
  leaderRow({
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
  leaderRow({
    name: 'S1 knows that two of its entries are committed',
    log: logOf(1, 1, 2),
    term: 3,
    extraState: { commitIndex: 2 },
    calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1, 2), 3), true), clientPut('x'), heartbeat],
    checks: [wellFormed, sendsEntry(4)],
    because:
      'The leader must send entry 4 to S2. leaderCommit is its commitIndex, even if the log has entries after that index.',
  }),
  leaderRow({
    name: 'S2 rejects prevLogIndex 1',
    tags: ['first-entry-refused'],
    log: logOf(1),
    term: 2,
    calls: [heartbeat, replyTo(appendEntries(2, logOf(1), 1), false), heartbeat],
    checks: [wellFormed, probesBetween(0, 0)],
    because: 'The next attempt starts at entry 1, so prevLogIndex and prevLogTerm are both 0.',
  }),
  leaderRow({
    name: 'S2 rejects prevLogIndex 3, and then a command arrives',
    log: logOf(1, 1, 2),
    term: 3,
    calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1, 2), 3), false), clientPut('x'), heartbeat],
    checks: [wellFormed, probesBetween(0, 2, 3)],
    because:
      'After a rejection, the next message needs a lower prevLogIndex. The follower would reject the same prevLogIndex again.',
  }),
];

/** With a long log, the leader must still resend a lost entry, and every heartbeat must match the log. */
export const backlogRows: readonly Row[] = [
  leaderRow({
    name: 'the message with entry 1101 is lost',
    log: longLog,
    term: 2,
    calls: [heartbeat, confirmLongLog, clientPut('x'), ...heartbeatsFor2s],
    checks: [wellFormed, resendsLostEntry, sendsEntry(longLog.length + 1)],
    shown: [
      'S1 leads term 2, and S2 has confirmed its 1100 entries',
      'onClientCommand',
      'makeAppendEntries("S2"), for two seconds; S2 confirms nothing beyond entry 1100',
    ],
    because:
      'S2 is missing one entry. The leader must resend that entry as heartbeats continue, even when the log is long.',
  }),
  leaderRow({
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
    shown: [
      'S1 leads term 2 with 130 entries; the log of S2 is empty',
      'makeAppendEntries("S2") followed by a rejection, repeated many times',
    ],
    because:
      'A message may carry only some of the missing entries, but its first entry must come right after prevLogIndex.',
  }),
];
