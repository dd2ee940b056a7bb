import { figure7, logOf, persistsBeforeReply, type Check, type Row } from '#harness/suite';
import type { AppendEntries, Index, RaftState, Term } from '#tasks/task-02-log-matching';
import { appendFromLog, figure7Leader, type Log } from './calls.ts';
import { formatTerms, hintsLeadBack, preservesLog } from './checks.ts';

interface ReceiverCase extends Pick<Row, 'name' | 'tags' | 'leaves' | 'shown' | 'explains' | 'because'> {
  /** The initial state of S2. */
  readonly state: Partial<RaftState>;
  /** Messages delivered before `message`. */
  readonly earlierMessages?: readonly AppendEntries[];
  readonly message: AppendEntries;
  readonly success: boolean;
  /** The expected term of the reply. Defaults to the message's term. */
  readonly term?: Term;
  readonly check?: Check;
}

/** Given its state and the messages, S2 must reply to the last message with `success` and `term`. */
export function receiverRow({
  earlierMessages = [],
  message,
  success,
  term = message.term,
  leaves,
  check,
  ...row
}: ReceiverCase): Row {
  return {
    ...row,
    self: 'S2',
    calls: [...earlierMessages, message].map((request) => ({ call: 'onAppendEntries', with: request })),
    returns: { term, success },
    ...(leaves && { leaves }),
    ...(check && { check }),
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

interface MessageCase extends Pick<ReceiverCase, 'name' | 'tags' | 'state' | 'message' | 'because'> {
  /** Defaults to true. */
  readonly success?: boolean;
}

/** After the message, S2 must have this commitIndex. */
export const commitRow = ({
  commitIndex,
  success = true,
  ...example
}: MessageCase & { readonly commitIndex: Index }): Row =>
  receiverRow({ ...example, success, leaves: { commitIndex }, explains: ['commitIndex'] });

/** S2 must write to its disk before it replies to the message. */
export const writeRow = ({ success = true, ...example }: MessageCase): Row =>
  receiverRow({ ...example, success, check: persistsBeforeReply, explains: ['reply-before-write'] });

/** S2 has `log`, which does not match at `prevLogIndex`. If its rejection has hints, they must lead the leader back. */
export function hintRow(log: Log, prevLogIndex: Index): Row {
  return {
    name: `optional hints from the log ${formatTerms(log)}, for prevLogIndex ${prevLogIndex}`,
    self: 'S2',
    state: { currentTerm: 4, log: [...log] },
    calls: [{ call: 'onAppendEntries', with: appendFromLog(logOf(1, 3, 3, 3), { term: 4, prevLogIndex }) }],
    check: hintsLeadBack(log, prevLogIndex),
    because: 'Hints must lead the leader to an earlier entry. Otherwise it may repeat the rejected message for ever.',
  };
}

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

const figure7Indices: readonly Index[] = [10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0];

/** A follower of Fig. 7 must accept a message from the leader of term 8 exactly if its log matches at prevLogIndex. */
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
  return receiverRow({
    name: `log (${letter}) of Raft Fig. 7, prevLogIndex ${prevLogIndex}, ${count === 0 ? 'heartbeat' : "with the rest of the leader's log"}`,
    tags: [
      ...(prevLogIndex > log.length ? ['beyond-log-end'] : []),
      ...(prevLogIndex > 0 && followerTerm !== undefined
        ? [nextEntryMatches === success ? 'next-entry-agrees' : 'next-entry-misleads']
        : []),
      ...(count === 0 ? ['heartbeat'] : []),
      ...(count > 0 && prevLogIndex < lastMatchingIndex ? ['known-entries'] : []),
    ],
    state: { currentTerm: 7, log: [...log] },
    message: appendFromLog(figure7Leader, { term: 8, prevLogIndex, count }),
    success,
    ...(success
      ? { leaves: { log: count === 0 ? [...log] : [...figure7Leader] } }
      : { check: preservesLog(log, followerTerm === undefined ? undefined : prevLogIndex) }),
    because: explanation,
  });
}

/** Setup for rows in which S1 is re-elected with a different log, so anything S2 has cached about S1's log is stale. */
export const reelectedLeader = {
  state: { currentTerm: 1 },
  earlierMessages: [appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 0, count: 3 })],
} as const;

/** Setup for rows in which S2 is a leader whose entry 2 conflicts with that of a later leader. */
export const deposedLeader: Omit<ReceiverCase, 'because'> = {
  name: 'the leader of term 3 hears from the leader of term 4',
  state: {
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
export const mismatchRows: readonly Row[] = [
  receiverRow({
    name: 'a candidate with a short log hears from the leader of its own term',
    tags: ['candidate-same-term'],
    state: { currentTerm: 4, role: 'candidate', votedFor: 'S2', log: logOf(1) },
    message: appendFromLog(logOf(1, 2, 2), { term: 4, prevLogIndex: 3 }),
    success: false,
    leaves: { role: 'follower', currentTerm: 4, votedFor: 'S2' },
    because:
      "The logs don't match, so the server must reject the message. It must still follow the leader of term 4, and keep votedFor.",
  }),
  receiverRow({
    name: 'a follower in term 3 with a short log hears from the leader of term 8',
    state: { currentTerm: 3, votedFor: 'S4', log: logOf(1) },
    message: appendFromLog(logOf(1, 2, 2), { term: 8, prevLogIndex: 3 }),
    success: false,
    leaves: { currentTerm: 8, votedFor: null, role: 'follower', log: logOf(1) },
    because:
      'A server adopts a higher term before it compares the logs, so it keeps that term even when it rejects the message.',
  }),
  receiverRow({
    name: 'a candidate in term 3 with a conflicting entry 2 hears from the leader of term 4',
    state: { currentTerm: 3, role: 'candidate', votedFor: 'S2', log: logOf(1, 2) },
    message: appendFromLog(logOf(1, 3), { term: 4, prevLogIndex: 2 }),
    success: false,
    leaves: { currentTerm: 4, votedFor: null, role: 'follower' },
    because:
      'Entry 2 has a different term, so the server must reject the message. It must still adopt term 4 and become a follower.',
  }),
];

export const firstEntryRow = receiverRow({
  name: 'the very first entry reaches an empty log',
  tags: ['first-entry'],
  state: { currentTerm: 1 },
  message: appendFromLog(logOf(1), { term: 1, prevLogIndex: 0, count: 1 }),
  success: true,
  leaves: { log: logOf(1) },
  because: 'prevLogIndex 0 with prevLogTerm 0 matches every log.',
});

/** Messages with entries: every follower of Fig. 7 at every prevLogIndex, and two more mismatches. */
export const entryRows: readonly Row[] = [
  ...figure7Followers.flatMap((follower) =>
    figure7Indices.map((index) => figure7Row(follower, index, figure7Leader.length - index)),
  ),
  receiverRow({
    name: "the follower's entry at prevLogIndex has a higher term than prevLogTerm",
    state: { currentTerm: 4, log: logOf(1, 3, 3) },
    message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1 }),
    success: false,
    check: preservesLog(logOf(1, 3, 3), 2),
    because: 'Two entries at the same index match only if their terms are equal. A higher term is also a mismatch.',
  }),
  receiverRow({
    ...reelectedLeader,
    name: 'S1 sent entries with terms [1 2 2] in term 2, and now leads term 4 with log [1 3 3 4]',
    tags: ['same-leader-again'],
    message: appendFromLog(logOf(1, 3, 3, 4), { term: 4, prevLogIndex: 3, count: 1 }),
    success: false,
    check: preservesLog(logOf(1, 2, 2), 3),
    because:
      "A match found in term 2 doesn't hold in term 4, even with the same leader: its log may have changed in between.",
  }),
];

/** Empty messages: an empty log, every follower of Fig. 7 at every prevLogIndex, and one more mismatch. */
export const heartbeatRows: readonly Row[] = [
  receiverRow({
    name: 'a heartbeat reaches an empty log',
    state: { currentTerm: 1 },
    message: appendFromLog([], { term: 1, prevLogIndex: 0 }),
    success: true,
    leaves: { log: [] },
    because: 'Two empty logs match.',
  }),
  ...figure7Followers.flatMap((follower) => figure7Indices.map((index) => figure7Row(follower, index, 0))),
  receiverRow({
    name: "a heartbeat; the follower's entry at prevLogIndex has a higher term than prevLogTerm",
    state: { currentTerm: 4, log: logOf(1, 3, 3) },
    message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 2 }),
    success: false,
    check: preservesLog(logOf(1, 3, 3), 2),
    because: "This server's entry 2 has term 3 and differs from the leader's, so it must not reply with success.",
  }),
];

/** Drops the row's expectation for `success`, which the test of the consistency check covers. */
export const withoutSuccess = (example: Row): Row => ({ ...example, returns: { term: example.leaves?.currentTerm } });

/** Step 1 stores nothing, so its tests check only the reply. Steps 2 and 3 run the same rows, and check the log. */
export const onlyReply = (example: Row): Row => ({ ...example, leaves: {}, check: () => undefined });

/** Replaces the reason for a row's reply with the reason for its log. */
export const aboutLog =
  (because: string) =>
  (example: Row): Row => ({ ...example, because });

/** Whether the row's message repeats entries that the follower of Fig. 7 already has. */
export const hasKnownEntries = ({ tags = [] }: Row): boolean => tags.includes('known-entries');
