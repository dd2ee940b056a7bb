// Rows about one server: its log, its own snapshots, compaction and trimming.

import { allOf, canonicalText, plainProblem, raftRules, results, wrong } from '#harness/suite';
import type { Call, Check, Row } from '#harness/suite';
import type { AppendEntries, Index, RaftState, Snapshot } from '#tasks/task-09-snapshots';
import { afterRestart, beforeApplying, beforeRequests, callLastIndex, callTakeSnapshot } from './calls.ts';
import { compactedTo10, compactedTo22, compactTwice, entries, fullyCompacted } from './calls.ts';
import { history, RETAINED_MAX, stateAfterApplying, uncompacted } from './calls.ts';
import type { History } from './calls.ts';
import { appliedUpTo, commitIndexIs, last, logEndsAt, machineAsAfterCall } from './checks.ts';
import { restoreReasons, rollsBackSessions, trimsTo } from './checks.ts';

interface AccessorCase extends Pick<Row, 'name' | 'tags' | 'state' | 'because'> {
  readonly call: Call;
  readonly returns: unknown;
}

/** `call` must return `returns`. Unlike in a plain row, that includes `undefined`. */
export function accessorRow({ call, returns, ...row }: AccessorCase): Row {
  const check: Check = (outcomes) =>
    last(outcomes).result === undefined
      ? undefined
      : plainProblem(
          `${call.call} returned ${canonicalText(last(outcomes).result)}; expected undefined`,
          wrong.result(),
        );
  return { ...row, calls: [call], ...(returns === undefined ? { check } : { returns }) };
}

/** `append` and `truncateFrom` must work with log indices, whether or not entries were discarded. */
export const changeRows: readonly Row[] = [
  {
    name: 'append to a log that was never compacted',
    tags: ['uncompacted'],
    state: { log: entries(1, 22) },
    calls: [{ call: 'log.append', args: entries(23, 24) }, callLastIndex],
    returns: 24,
    leaves: { log: entries(1, 24) },
    because: 'Two entries appended after entry 22 get indices 23 and 24.',
  },
  {
    name: 'append after all entries were discarded',
    state: fullyCompacted,
    calls: [{ call: 'log.append', args: entries(23, 24) }, callLastIndex],
    returns: 24,
    leaves: { log: entries(23, 24), lastDiscardedIndex: 22 },
    because: 'Two entries appended after entry 22 get indices 23 and 24.',
  },
  {
    name: 'truncateFrom(24) after 22 entries were discarded',
    state: compactedTo22,
    calls: [{ call: 'log.truncateFrom', args: [24] }],
    leaves: { log: entries(23, 23), lastDiscardedIndex: 22 },
    because: 'Truncating must delete entry 24 and keep entry 23.',
  },
  {
    name: 'truncateFrom(12) after ten entries were discarded',
    state: compactedTo10,
    calls: [{ call: 'log.truncateFrom', args: [12] }],
    leaves: { log: entries(11, 11), lastDiscardedIndex: 10 },
    because: 'Truncating must keep only entry 11, the first element of state.log.',
  },
  {
    name: 'truncateFrom(3) on a log that was never compacted',
    tags: ['uncompacted'],
    state: uncompacted,
    calls: [{ call: 'log.truncateFrom', args: [3] }],
    leaves: { log: entries(1, 2) },
    because: 'Entries 1 and 2 stay.',
  },
];

/** Returns the persistent state that compaction would leave, with the snapshot that the last of `calls` takes. */
export async function persistedAfter(state: Partial<RaftState>, calls: Row['calls']): Promise<Partial<RaftState>> {
  const outcome = last(await results({ rule: raftRules.snapshotContents, state, calls }));
  const { currentTerm, log, lastApplied, lastDiscardedIndex } = outcome.state;
  return {
    currentTerm,
    log: log.slice(lastApplied - lastDiscardedIndex),
    lastDiscardedIndex: lastApplied,
    snapshot: outcome.result as Snapshot,
  };
}

interface RestoreCase extends Pick<Row, 'name' | 'tags'> {
  /** Supplies the sessions. Defaults to `history`. */
  readonly source?: History;
  /** The volatile fields when `restore` is called. */
  readonly restoredIn: Partial<RaftState>;
}

/** Takes a snapshot at entry 22 of 26. `restore` must bring back the state after entry 22, and keep the rest. */
export async function restoreRow({ source = history, restoredIn, ...row }: RestoreCase): Promise<Row> {
  const state = stateAfterApplying(22, { commitIndex: 24, length: 26, sessions: source.sessionsAt(22) });
  return {
    ...row,
    state,
    calls: [
      callTakeSnapshot,
      { call: 'restore', sets: { ...restoredIn, ...(await persistedAfter(state, [callTakeSnapshot])) } },
    ],
    check: allOf(appliedUpTo(source, 22), commitIndexIs(22), logEndsAt(source, 26)),
    reasons: restoreReasons,
    because:
      'A restored server must continue exactly as the original would have after entry 22, the last one that it had applied.',
  };
}

/** After a restart, the snapshot that `compact` has stored must bring back the state at its last entry. */
export const restartAfterCompactRows: readonly Row[] = [
  {
    name: 'the snapshot is restored after a restart',
    tags: ['restored-after-restart'],
    state: stateAfterApplying(24),
    calls: [...compactTwice, { call: 'restore', sets: afterRestart }],
    check: allOf(appliedUpTo(history, 24), commitIndexIs(24)),
    reasons: restoreReasons,
    because: 'Restoring a snapshot must bring back lastApplied, the state machine and the sessions.',
  },
  {
    name: 'the snapshot is restored after a restart, and the log has later entries',
    tags: ['restored-after-restart'],
    state: stateAfterApplying(22, { commitIndex: 24, length: 26 }),
    calls: [...compactTwice, { call: 'restore', sets: afterRestart }],
    check: allOf(appliedUpTo(history, 22), commitIndexIs(22), logEndsAt(history, 26)),
    reasons: restoreReasons,
    because:
      'Restoring must bring back the state after entry 22. Entries 23 to 26 stay in the log until the leader says which of ' +
      'them are committed.',
  },
  {
    name: 'more entries are applied after the snapshot is taken',
    tags: ['applied-after-snapshot', 'changed-after-capture'],
    state: beforeApplying,
    calls: [
      { call: 'parts.machine.applyCommitted' },
      ...compactTwice,
      { call: 'parts.machine.applyCommitted', sets: { commitIndex: 26 } },
      { call: 'restore', sets: afterRestart },
    ],
    check: machineAsAfterCall(0, 24),
    because:
      'Restoring must bring back exactly the state after entry 24, whatever has happened to the state machine since.',
  },
  {
    name: 'more client requests are executed after the snapshot is taken',
    tags: ['changed-after-capture'],
    state: beforeRequests,
    calls: [
      { call: 'parts.channel.onCommitAdvanced' },
      ...compactTwice,
      { call: 'parts.channel.onCommitAdvanced', sets: { commitIndex: 26 } },
      { call: 'restore', sets: afterRestart },
    ],
    check: rollsBackSessions,
    because:
      'Restoring must bring back the sessions as of entry 24. Otherwise the server skips requests 25 and 26 as duplicates.',
  },
];

/** A finished solution may leave the copying to `compact`, which is the only caller of `takeSnapshot`. */
export async function isCopiedByCompact(): Promise<boolean> {
  for (const row of restartAfterCompactRows) {
    const { state = {}, calls } = row;
    const outcomes = await results({ rule: raftRules.snapshotContents, state, calls }).catch(() => undefined);
    if (!outcomes || row.check?.(outcomes) !== undefined) return false;
  }
  return true;
}

/**
 * `compact` must stop writing. The row makes a call for each applied entry and three more, because a solution may
 * discard one entry at a time.
 */
export function stopsWritingRow(lastApplied: Index): Row {
  const length = lastApplied + RETAINED_MAX;
  return {
    name: `${lastApplied} of ${length} entries are applied, and nothing changes between the calls`,
    state: stateAfterApplying(lastApplied, { length }),
    calls: Array.from({ length: lastApplied + 3 }, () => ({ call: 'compact' })),
    check: (outcomes) =>
      outcomes.every(({ effects }) => effects.some(({ kind }) => kind === 'persist'))
        ? {
            kind: 'endless-writes',
            message: 'every call writes to disk, although no further entry is applied',
            wrong: wrong.action('persist'),
          }
        : undefined,
    because:
      'A finished write is an event, so it causes another call of compact. If that call has nothing to discard and still writes, the server writes for ever.',
    explains: ['endless-writes'],
  };
}

interface TrimCase extends Pick<Row, 'name' | 'state' | 'because'> {
  readonly message: AppendEntries;
}

/** `trim` must return an equivalent message whose prevLogIndex is at least `minPrevIndex`. */
export function trimRow({ message, minPrevIndex, ...row }: TrimCase & { readonly minPrevIndex: Index }): Row {
  return { ...row, calls: [{ call: 'trim', with: message }], check: trimsTo(history, message, minPrevIndex) };
}

/** `trim` must return the message unchanged. */
export function trimUnchangedRow({ message, ...row }: TrimCase): Row {
  return { ...row, calls: [{ call: 'trim', with: message }], returns: structuredClone(message) };
}
