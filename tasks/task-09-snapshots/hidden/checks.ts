import { canonicalText, describeDifferences, isEqual, plainProblem, wrong } from '#harness/suite';
import type { CallOutcome, Check } from '#harness/suite';
import type { AppendEntries, Index, LogEntry } from '#tasks/task-09-snapshots';
import { machineAt, RETAINED_MAX, sessionsAt, termOf, type History } from './calls.ts';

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

export const last = (outcomes: readonly CallOutcome[]): CallOutcome => outcomes.at(-1) as CallOutcome;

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

const describeWrongMachine = (lastApplied: Index, actual: unknown, expected: unknown): string =>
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

/** Requires the final termAt calls, one per index, to return the right terms. A discarded entry may yield undefined. */
export const termsAt =
  (indices: readonly Index[]): Check =>
  (outcomes) => {
    const termAtCalls = outcomes.slice(-indices.length);
    for (const [i, index] of indices.entries()) {
      const { result, state } = termAtCalls[i] as CallOutcome;
      const isDiscarded = result === undefined && index <= state.lastDiscardedIndex;
      if (result !== termOf(index) && !isDiscarded)
        return plainProblem(
          `termAt(${index}) returned ${canonicalText(result)}, with lastDiscardedIndex ${state.lastDiscardedIndex}; expected ${termOf(index)}`,
          { ...wrong.result(), call: outcomes.length - indices.length + i + 1 },
        );
    }
    return undefined;
  };

/** Requires lastApplied to be `index` and the machine to be as it was after call `callIndex`. */
export const machineAsAfterCall =
  (callIndex: number, index: Index): Check =>
  (outcomes) => {
    const { lastApplied, machine } = last(outcomes).state;
    if (lastApplied !== index)
      return {
        kind: 'last-applied',
        message: `lastApplied is ${lastApplied}; expected ${index}`,
        details: { index: lastApplied },
        wrong: wrong.state('lastApplied'),
      };
    return isEqual(machine, outcomes[callIndex]?.state.machine)
      ? undefined
      : {
          kind: 'wrong-machine',
          message: describeWrongMachine(lastApplied, machine, outcomes[callIndex]?.state.machine),
          details: {
            index: lastApplied,
          },
          wrong: wrong.state('machine'),
        };
  };

/**
 * Requires restoring the snapshot of entry 24 to roll the sessions back. Applies only if the preceding call reached
 * entry 26.
 */
export const rollsBackSessions: Check = (outcomes) => {
  const { lastApplied, sessions } = last(outcomes.slice(0, -1)).state;
  return lastApplied === 26 && isEqual(last(outcomes).state.sessions, sessions)
    ? {
        kind: 'later-sessions',
        message: 'after restore, the sessions are those of entry 26; expected those of entry 24',
        wrong: wrong.state('sessions'),
      }
    : undefined;
};

/**
 * Requires the state after entry 24 to survive a change of the returned snapshot. A single session may be shared,
 * because task 7 may replace it instead of changing it.
 */
export const sharesNothing: Check = (outcomes) => {
  const { machine, sessions } = last(outcomes).state;
  const shares = (field: string) => ({
    kind: 'shared-state',
    message: `the snapshot shares an object with state.${field}`,
    wrong: wrong.result('data'),
  });
  if (!isEqual(machine, machineAt(24))) return shares('machine');
  return isEqual(Object.keys(sessions).sort(), Object.keys(sessionsAt(24))) ? undefined : shares('sessions');
};

/** The checkers of the cluster tests. The opening comment of cluster.test.ts says what they require. */
export const allCheckers = [
  'DUR',
  'COMMIT-MONO',
  'MATCH-SOUND',
  'SNAPSHOT',
  'LM',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
] as const;
