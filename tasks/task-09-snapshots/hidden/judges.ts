import { describeDifferences, isEqual, plainProblem, wrong, type CallOutcome, type Row } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, Machine, RaftState, Term } from '#tasks/task-09-snapshots';

export type Check = NonNullable<Row['check']>;

/** The maximum number of applied entries in a log. */
export const RETAINED_MAX = 20;

/** The committed log of a cluster, and the replicated state after each of its entries. */
export interface History {
  readonly termOf: (index: Index) => Term;
  readonly entries: (from: Index, to: Index) => LogEntry[];
  readonly machineAt: (lastApplied: Index) => Machine;
  readonly sessionsAt: (lastApplied: Index) => RaftState['sessions'];
}

const stringify = (value: unknown): string =>
  JSON.stringify(value, (_key, item: unknown) => {
    if (item instanceof Set) return { set: [...item] };
    return item instanceof Map ? { map: [...item].sort(([a], [b]) => (String(a) < String(b) ? -1 : 1)) } : item;
  });

/** The reasons for `hasValidSnapshot`. */
export const snapshotReasons = {
  'cut-beyond-snapshot': 'A server may discard only the entries that its snapshot covers.',
  'wrong-snapshot': 'A snapshot ends at an applied entry, and records the index and the term of that entry.',
};

/** The reasons for what a row about compaction checks besides the length of the log. */
export const compactionReasons = {
  ...snapshotReasons,
  log: 'Compaction discards only entries that the snapshot covers. The later ones stay, and state.log[0] is the entry after lastDiscardedIndex.',
  'last-applied': 'Compaction must not change lastApplied.',
  'wrong-machine': 'Compaction must not change the state machine.',
  'wrong-sessions': 'Compaction must not change the sessions.',
};

/** The reasons for what a row about restoring checks besides the state machine and the sessions. */
export const restoreReasons = {
  'last-applied': "A restored server continues after the snapshot's last entry, so lastApplied is lastIncludedIndex.",
  'commit-index':
    'A snapshot covers only committed entries. A restarted server knows of no later ones that are committed.',
  log: 'The entries after the snapshot stay in the log until the leader says which of them are committed.',
};

/** The reasons for the checks that most rows about InstallSnapshot share. */
export const installReasons = {
  'cut-beyond-snapshot': snapshotReasons['cut-beyond-snapshot'],
  term: "The reply carries the server's currentTerm, after the server has adopted any higher term.",
  'reply-before-write': 'Persist a new term or snapshot before replying, because the leader relies on the reply.',
  'commit-index':
    'An accepted snapshot raises commitIndex to its last index. commitIndex never decreases, and a rejected snapshot leaves it unchanged.',
  'wrong-machine': 'The state machine must always be as it was after entry lastApplied.',
  'wrong-sessions': 'The sessions must always be as they were after entry lastApplied.',
};

export const last = (outcomes: readonly CallOutcome[]): CallOutcome => outcomes.at(-1) as CallOutcome;

const describeSnapshot = (index: Index): string => (index === 0 ? 'no snapshot' : `a snapshot up to entry ${index}`);

const listTerms = (log: readonly LogEntry[]): string => `[${log.map(({ term }) => term).join(' ')}]`;

/** Requires the log to end at `index` and its retained entries to match the history. */
export const logEndsAt =
  ({ entries }: History, index: Index): Check =>
  (outcomes) => {
    const { log, lastDiscardedIndex } = last(outcomes).state;
    const end = lastDiscardedIndex + log.length;
    if (end !== index)
      return {
        kind: 'log-end',
        message:
          `the log ends at index ${end} (lastDiscardedIndex ${lastDiscardedIndex} plus ${log.length} entries); ` +
          `expected it to end at ${index}`,
        details: { actual: end, expected: index },
        wrong: wrong.state('log'),
      };
    if (isEqual(log, entries(lastDiscardedIndex + 1, index))) return undefined;
    return plainProblem(
      `with lastDiscardedIndex ${lastDiscardedIndex}, state.log must hold the entries from index ${lastDiscardedIndex + 1} on; it holds different entries, with terms ${listTerms(log)}`,
      wrong.state('log'),
    );
  };

export const describeWrongMachine = (lastApplied: Index, actual: unknown, expected: unknown): string =>
  `the state machine is not as it was after entry ${lastApplied} (lastApplied):\n${describeDifferences('machine', actual, expected)}`;

/** Requires lastApplied to be one of `indices`, with the matching machine and sessions. */
export const appliedUpTo =
  ({ machineAt, sessionsAt }: History, ...indices: readonly Index[]): Check =>
  (outcomes) => {
    const { lastApplied, machine, sessions } = last(outcomes).state;
    if (!indices.includes(lastApplied))
      return {
        kind: 'last-applied',
        message: `lastApplied is ${lastApplied}; expected ${indices.join(' or ')}`,
        details: {
          index: lastApplied,
        },
        wrong: wrong.state('lastApplied'),
      };
    if (!isEqual(machine, machineAt(lastApplied)))
      return {
        kind: 'wrong-machine',
        message: describeWrongMachine(lastApplied, machine, machineAt(lastApplied)),
        details: {
          index: lastApplied,
        },
        wrong: wrong.state('machine'),
      };
    return isEqual(sessions, sessionsAt(lastApplied))
      ? undefined
      : {
          kind: 'wrong-sessions',
          message: `the sessions are not as they were after entry ${lastApplied} (lastApplied):\n${describeDifferences('sessions', sessions, sessionsAt(lastApplied))}`,
          details: {
            index: lastApplied,
          },
          wrong: wrong.state('sessions'),
        };
  };

export const commitIndexIs =
  (index: Index): Check =>
  (outcomes) => {
    const { commitIndex } = last(outcomes).state;
    return commitIndex === index
      ? undefined
      : {
          kind: 'commit-index',
          message: `commitIndex is ${commitIndex}; expected ${index}`,
          details: { index: commitIndex },
          wrong: wrong.state('commitIndex'),
        };
  };

/**
 * `compact` runs after every event, so a solution may take the snapshot in one call and discard entries in the next,
 * once the snapshot is on disk.
 */
export const compactTwice: Row['calls'] = [{ call: 'compact' }, { call: 'compact' }];

export const hasBoundedLog: Check = (outcomes) => {
  const { lastApplied, lastDiscardedIndex, log } = last(outcomes).state;
  const retained = Math.min(lastApplied - lastDiscardedIndex, log.length);
  return retained <= RETAINED_MAX
    ? undefined
    : {
        kind: 'not-compacted',
        message: `${retained} applied entries remain in the log; expected at most ${RETAINED_MAX}`,
        wrong: wrong.state('lastDiscardedIndex'),
      };
};

/** Requires the snapshot to cover all discarded entries and no unapplied ones, and to have the right term. */
export const hasValidSnapshot =
  ({ termOf }: History): Check =>
  (outcomes) => {
    const { lastApplied, lastDiscardedIndex, snapshot } = last(outcomes).state;
    const index = snapshot?.lastIncludedIndex ?? 0;
    if (index < lastDiscardedIndex)
      return {
        kind: 'cut-beyond-snapshot',
        message: `the log is discarded up to entry ${lastDiscardedIndex}, but ${snapshot ? `the snapshot ends at entry ${index}` : 'there is no snapshot'}`,
        wrong: wrong.state(snapshot ? 'lastDiscardedIndex' : 'snapshot'),
      };
    if (index > lastApplied)
      return {
        kind: 'wrong-snapshot',
        message: `the snapshot has lastIncludedIndex ${index}; expected at most lastApplied, ${lastApplied}`,
        details: { index },
        wrong: wrong.state('snapshot', 'lastIncludedIndex'),
      };
    return snapshot === null || snapshot.lastIncludedTerm === termOf(index)
      ? undefined
      : {
          kind: 'wrong-snapshot',
          message: `the snapshot of entry ${index} has lastIncludedTerm ${snapshot.lastIncludedTerm}; expected ${termOf(index)}`,
          details: { index },
          wrong: wrong.state('snapshot', 'lastIncludedTerm'),
        };
  };

/**
 * Requires the trimmed message to have a prevLogIndex of at least `minPrevIndex` and otherwise to be equivalent to
 * `message`.
 */
export const trimsTo =
  ({ termOf, entries }: History, message: AppendEntries, minPrevIndex: Index): Check =>
  (outcomes) => {
    const actual = last(outcomes).result as Partial<AppendEntries> | undefined;
    const prev = actual?.prevLogIndex ?? -1;
    const end = message.prevLogIndex + message.entries.length;
    const findWrongPart = (): keyof AppendEntries | undefined => {
      if (!(prev >= minPrevIndex && prev <= Math.max(end, minPrevIndex))) return 'prevLogIndex';
      if (actual?.prevLogTerm !== termOf(prev)) return 'prevLogTerm';
      if (stringify(actual.entries) !== stringify(end > prev ? entries(prev + 1, end) : [])) return 'entries';
      return (['term', 'leaderCommit'] as const).find((name) => actual[name] !== message[name]);
    };
    const field = findWrongPart();
    if (field === undefined) return undefined;
    return {
      kind: 'wrong-trim',
      message: `trim returned prevLogIndex ${actual?.prevLogIndex}, prevLogTerm ${actual?.prevLogTerm}, entries ${listTerms(Array.isArray(actual?.entries) ? actual.entries : [])}, leaderCommit ${actual?.leaderCommit}, term ${actual?.term}; expected prevLogIndex ${end > minPrevIndex ? `${minPrevIndex} to ${end}` : minPrevIndex} with that entry's term, the message's entries after it, and unchanged leaderCommit and term`,
      details: { prevLogIndex: actual?.prevLogIndex },
      wrong: wrong.result(field),
    };
  };

export const roleIs =
  (role: RaftState['role'], currentTerm: Term, votedFor: string | null): Check =>
  (outcomes) => {
    const { state } = last(outcomes);
    const expected = { currentTerm, role, votedFor };
    const field = (['currentTerm', 'role', 'votedFor'] as const).find((name) => state[name] !== expected[name]);
    if (field === undefined) return undefined;
    return plainProblem(
      `the server has role ${state.role}, currentTerm ${state.currentTerm}, votedFor ${state.votedFor}; expected role ${role}, currentTerm ${currentTerm}, votedFor ${votedFor}`,
      wrong.state(field),
    );
  };

export const snapshotIs =
  (index: Index): Check =>
  (outcomes) => {
    const found = last(outcomes).state.snapshot?.lastIncludedIndex ?? 0;
    return found === index
      ? undefined
      : {
          kind: 'wrong-snapshot',
          message: `the server has ${describeSnapshot(found)}; expected ${describeSnapshot(index)}`,
          details: {
            index: found,
          },
          wrong: wrong.state('snapshot', 'lastIncludedIndex'),
        };
  };

export const followerState = (fields: Partial<RaftState>): Partial<RaftState> => ({
  role: 'follower',
  leaderId: null,
  nextIndex: {},
  matchIndex: {},
  own: {},
  ...fields,
});
