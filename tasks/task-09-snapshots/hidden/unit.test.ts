import {
  allOf,
  canonicalText,
  describeDifferences,
  isEqual,
  logOf,
  persistsBeforeReply,
  plainProblem,
  raftRules,
  results,
  sample,
  simulate,
  table,
  tagged,
  test,
  wrong,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type {
  AppendEntries,
  Index,
  InstallSnapshot,
  InstallSnapshotReply,
  LogEntry,
  Machine,
  RaftState,
  Snapshot,
  Term,
} from '#tasks/task-09-snapshots';
import { compactsAlone, installsOnce } from './durability.ts';
import { anyCompaction, anyLogAccess, anyReceiver, anyReply, anyTrim } from './fuzz.ts';
import {
  appliedUpTo,
  commitIndexIs,
  compactionReasons,
  compactTwice,
  describeWrongMachine,
  followerState,
  hasBoundedLog,
  hasValidSnapshot,
  installReasons,
  last,
  logEndsAt,
  restoreReasons,
  RETAINED_MAX,
  roleIs,
  snapshotIs,
  snapshotReasons,
  trimsTo,
  type Check,
  type History,
} from './judges.ts';

/** The terms of the test log: 1 up to entry 20, 2 up to entry 23, then 3. */
const terms = (length: number): Term[] => Array.from({ length }, (_, i) => (i < 20 ? 1 : i < 23 ? 2 : 3));
const termOf = (index: Index): Term => (index === 0 ? 0 : (terms(index).at(-1) ?? 0));
const entries = (from: Index, to: Index): LogEntry[] => logOf(...terms(to)).slice(from - 1);

/**
 * A stand-in state machine after `lastApplied` entries. Its shape is arbitrary, because snapshots must handle any plain
 * data.
 */
function machineAt(lastApplied: Index): Machine {
  const contents = entries(1, lastApplied).map(({ term }, i) => [`k${i + 1}`, `term ${term}`] as const);
  return { entries: new Map(contents), progress: { lastApplied }, terms: new Set(terms(lastApplied)) };
}

const sessionsAt = (lastApplied: Index): RaftState['sessions'] =>
  lastApplied === 0
    ? {}
    : {
        c1: { seq: lastApplied, result: { ok: true, value: null } },
        c2: { seq: 1, result: { ok: false, error: 'another value' } },
      };

const history: History = { termOf, entries, machineAt, sessionsAt };

/** The state of a server that has applied `lastApplied` entries. */
function stateAfterApplying(
  lastApplied: Index,
  overrides: Partial<RaftState> & { readonly length?: number } = {},
): Partial<RaftState> {
  const { length = lastApplied, ...fields } = overrides;
  return {
    currentTerm: 3,
    log: entries(1, length),
    lastDiscardedIndex: 0,
    snapshot: null,
    commitIndex: lastApplied,
    lastApplied,
    machine: machineAt(lastApplied),
    sessions: sessionsAt(lastApplied),
    ...fields,
  };
}

// Log access.

const compactedTo10: Partial<RaftState> = {
  currentTerm: 3,
  log: entries(11, 24),
  lastDiscardedIndex: 10,
  snapshot: { lastIncludedIndex: 10, lastIncludedTerm: 1, data: null },
  commitIndex: 10,
  lastApplied: 10,
};
const compactedTo22: Partial<RaftState> = {
  ...compactedTo10,
  log: entries(23, 24),
  lastDiscardedIndex: 22,
  snapshot: { lastIncludedIndex: 22, lastIncludedTerm: 2, data: null },
  commitIndex: 22,
  lastApplied: 22,
};
const fullyCompacted: Partial<RaftState> = { ...compactedTo22, log: [] };
const uncompacted: Partial<RaftState> = { currentTerm: 3, log: entries(1, 24) };

function accessorRow(
  name: string,
  state: Partial<RaftState>,
  call: string,
  index: Index | undefined,
  value: unknown,
  because: string,
): Row {
  const check: Check = (outcomes) =>
    last(outcomes).result === undefined
      ? undefined
      : plainProblem(`${call} returned ${canonicalText(last(outcomes).result)}; expected undefined`, wrong.result());
  return {
    name,
    state,
    calls: [{ call, args: index === undefined ? [] : [index] }],
    ...(value === undefined ? { check } : { returns: value }),
    because,
  };
}

const lastIndexRows: readonly Row[] = [
  tagged(
    'uncompacted',
    accessorRow(
      'lastIndex of a log that was never compacted',
      uncompacted,
      'log.lastIndex',
      undefined,
      24,
      'The log has 24 entries.',
    ),
  ),
  accessorRow(
    'lastIndex after ten entries were discarded',
    compactedTo10,
    'log.lastIndex',
    undefined,
    24,
    'Discarding earlier entries does not change the last index, so lastIndex is still 24.',
  ),
  accessorRow(
    'lastIndex after all entries were discarded',
    fullyCompacted,
    'log.lastIndex',
    undefined,
    22,
    'All entries have been discarded, but the last index is still 22.',
  ),
  tagged(
    'empty-log',
    accessorRow(
      'lastIndex of a server that never had an entry',
      {},
      'log.lastIndex',
      undefined,
      0,
      'An empty log has last index 0.',
    ),
  ),
];

const termRows: readonly Row[] = [
  tagged(
    'uncompacted',
    accessorRow('termAt(0) on a log that was never compacted', uncompacted, 'log.termAt', 0, 0, 'Index 0 has term 0.'),
  ),
  tagged(
    'uncompacted',
    accessorRow(
      'termAt(21) on a log that was never compacted',
      uncompacted,
      'log.termAt',
      21,
      2,
      'Entry 21 has term 2.',
    ),
  ),
  accessorRow(
    'termAt(21) after ten entries were discarded',
    compactedTo10,
    'log.termAt',
    21,
    2,
    'Entry 21 is the eleventh element of state.log.',
  ),
  accessorRow(
    'termAt(11), the first remaining entry',
    compactedTo10,
    'log.termAt',
    11,
    1,
    'Entry 11 is the first element of state.log.',
  ),
  accessorRow('termAt(24), the last entry', compactedTo22, 'log.termAt', 24, 3, 'Entry 24 has term 3.'),
  accessorRow(
    'termAt of the last discarded entry',
    compactedTo22,
    'log.termAt',
    22,
    2,
    'The snapshot keeps the term of the last discarded entry, because AppendEntries needs it as prevLogTerm.',
  ),
  accessorRow(
    'termAt of the last discarded entry, when state.log is empty',
    fullyCompacted,
    'log.termAt',
    22,
    2,
    'Elections need the term of the last entry. The last entry is entry 22, and the snapshot stores its term.',
  ),
  accessorRow('termAt past the end of the log', compactedTo22, 'log.termAt', 25, undefined, 'There is no entry 25.'),
  accessorRow(
    'termAt of an entry that was discarded long ago',
    compactedTo22,
    'log.termAt',
    5,
    undefined,
    'Entry 5 has been discarded, so its term is unknown.',
  ),
];

const entriesRows: readonly Row[] = [
  tagged(
    'uncompacted',
    accessorRow(
      'entriesFrom(23) on a log that was never compacted',
      uncompacted,
      'log.entriesFrom',
      23,
      entries(23, 24),
      'The entries from index 23 on are 23 and 24.',
    ),
  ),
  accessorRow(
    'entriesFrom(23) after ten entries were discarded',
    compactedTo10,
    'log.entriesFrom',
    23,
    entries(23, 24),
    'entriesFrom takes a log index, not a position in state.log. The entries from index 23 on are 23 and 24.',
  ),
  accessorRow(
    'entriesFrom, starting at the first remaining entry',
    compactedTo22,
    'log.entriesFrom',
    23,
    entries(23, 24),
    'The range starts at the first remaining entry, so entriesFrom returns all remaining entries.',
  ),
  accessorRow(
    'entriesFrom, starting past the end of the log',
    compactedTo22,
    'log.entriesFrom',
    25,
    [],
    'There are no entries after the end of the log.',
  ),
  accessorRow(
    'entriesFrom, starting at the last discarded entry',
    compactedTo22,
    'log.entriesFrom',
    22,
    [],
    "Entry 22 was discarded, so the log can't return a range that starts there.",
  ),
];

const changeRows: readonly Row[] = [
  {
    name: 'append to a log that was never compacted',
    tags: ['uncompacted'],
    state: { log: entries(1, 22) },
    calls: [
      { call: 'log.append', args: entries(23, 24) },
      { call: 'log.lastIndex', args: [] },
    ],
    returns: 24,
    leaves: { log: entries(1, 24) },
    because: 'Two entries appended after entry 22 get indices 23 and 24.',
  },
  {
    name: 'append after all entries were discarded',
    state: fullyCompacted,
    calls: [
      { call: 'log.append', args: entries(23, 24) },
      { call: 'log.lastIndex', args: [] },
    ],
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

/** Requires the final termAt calls, one per index, to return the right terms. A discarded entry may yield undefined. */
const termsAt =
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

const indicesNearSnapshotEnd: readonly Index[] = [19, 20, 21, 22, 23, 24];

/** A solution may retain some applied entries, so its lastDiscardedIndex may be below the snapshot's last index. */
const termAfterCompactRow: Row = {
  name: 'termAt after compact has discarded entries',
  tags: ['own-compaction'],
  state: stateAfterApplying(24),
  calls: [...compactTwice, ...indicesNearSnapshotEnd.map((index) => ({ call: 'log.termAt', args: [index] }))],
  check: termsAt(indicesNearSnapshotEnd),
  because:
    "Entries 21 to 23 have term 2, and entry 24 has term 3. lastIncludedTerm applies only to the snapshot's " +
    'last entry.',
};

test('finds log entries by index before and after compaction', async () => {
  await table({
    rule: raftRules.logWithOffset,
    rows: [...lastIndexRows, ...termRows, ...entriesRows, ...changeRows],
  });
  await sample(anyLogAccess, 10);
});

// Taking and restoring snapshots.

const afterRestart: Partial<RaftState> = {
  commitIndex: 0,
  lastApplied: 0,
  machine: machineAt(0),
  sessions: {},
  own: {},
  role: 'follower',
};

/** 24 of 26 entries are committed. The node's real state machine has applied none. */
const beforeApplying: Partial<RaftState> = { currentTerm: 3, log: entries(1, 26), commitIndex: 24 };

/** Requires lastApplied to be `index` and the machine to be as it was after call `callIndex`. */
const machineAsAfterCall =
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

/** Like `beforeApplying`, but each entry is a client request, so applying it updates a session. */
const beforeRequests: Partial<RaftState> = {
  ...beforeApplying,
  log: entries(1, 26).map(({ term, command }, i) => ({ term, command: { ...command, clientId: 'c1', seq: i + 1 } })),
};

/**
 * Requires restoring the snapshot of entry 24 to roll the sessions back. Applies only if the preceding call reached
 * entry 26.
 */
const rollsBackSessions: Check = (outcomes) => {
  const { lastApplied, sessions } = last(outcomes.slice(0, -1)).state;
  return lastApplied === 26 && isEqual(last(outcomes).state.sessions, sessions)
    ? {
        kind: 'later-sessions',
        message: 'after restore, the sessions are those of entry 26; expected those of entry 24',
        wrong: wrong.state('sessions'),
      }
    : undefined;
};

/** Returns the persistent state that compaction would leave, with the snapshot that the last of `calls` takes. */
async function persistedAfter(state: Partial<RaftState>, calls: Row['calls']): Promise<Partial<RaftState>> {
  const outcome = last(await results({ rule: raftRules.snapshotContents, state, calls }));
  const { currentTerm, log, lastApplied, lastDiscardedIndex } = outcome.state;
  return {
    currentTerm,
    log: log.slice(lastApplied - lastDiscardedIndex),
    lastDiscardedIndex: lastApplied,
    snapshot: outcome.result as Snapshot,
  };
}

const take = { call: 'takeSnapshot' } as const;

/** Builds a row that takes a snapshot at entry 22 of 26, and restores it in the state `before`. */
async function restoreRow(name: string, source: History, before: Partial<RaftState>): Promise<Row> {
  const state = stateAfterApplying(22, { commitIndex: 24, length: 26, sessions: source.sessionsAt(22) });
  return {
    name,
    state,
    calls: [take, { call: 'restore', sets: { ...before, ...(await persistedAfter(state, [take])) } }],
    check: allOf(appliedUpTo(source, 22), commitIndexIs(22), logEndsAt(source, 26)),
    reasons: restoreReasons,
    because:
      'A restored server must continue exactly as the original would have after entry 22, the last one that it had applied.',
  };
}

const sessionsInMap: History = {
  ...history,
  sessionsAt: (index) => ({ clients: new Map(Object.entries(sessionsAt(index))) }),
};

/**
 * The grader modifies the returned snapshot, so that shared objects show in the state. A single session may be
 * shared, because task 7 may replace it instead of changing it.
 */
const sharesNothingRow: Row = {
  name: "the snapshot is independent of the server's state",
  state: stateAfterApplying(24),
  calls: [{ ...take, mutatesResult: true }],
  check: (outcomes) => {
    const { machine, sessions } = last(outcomes).state;
    const shares = (field: string) => ({
      kind: 'shared-state',
      message: `the snapshot shares an object with state.${field}`,
      wrong: wrong.result('data'),
    });
    if (!isEqual(machine, machineAt(24))) return shares('machine');
    return isEqual(Object.keys(sessions).sort(), Object.keys(sessionsAt(24))) ? undefined : shares('sessions');
  },
  because: 'Later commands must never change the snapshot.',
};

/** A finished solution may leave the copying to `compact`, which is the only caller of `takeSnapshot`. */
async function isCopiedByCompact(): Promise<boolean> {
  for (const row of restartAfterCompactRows) {
    const { state = {}, calls } = row;
    const outcomes = await results({ rule: raftRules.snapshotContents, state, calls }).catch(() => undefined);
    if (!outcomes || row.check?.(outcomes) !== undefined) return false;
  }
  return true;
}

const restoreApplyRestore: Row['calls'] = [
  { call: 'restore' },
  { call: 'parts.channel.onCommitAdvanced', sets: { commitIndex: 26 } },
  { call: 'restore', sets: afterRestart },
];

test('saves exactly the applied state in a snapshot, and restores it', async () => {
  await table({
    rule: raftRules.snapshotContents,
    rows: [
      {
        name: 'all entries are applied',
        state: stateAfterApplying(24),
        calls: [{ call: 'takeSnapshot' }],
        returns: { lastIncludedIndex: 24, lastIncludedTerm: 3 },
        because: 'The last applied entry is entry 24, with term 3.',
      },
      {
        name: 'commitIndex is ahead of lastApplied',
        tags: ['commit-ahead-of-applied'],
        state: stateAfterApplying(22, { commitIndex: 24, length: 26 }),
        calls: [{ call: 'takeSnapshot' }],
        returns: { lastIncludedIndex: 22, lastIncludedTerm: 2 },
        because:
          'The state machine has not applied entries 23 and 24 yet. If the snapshot claimed to include them, a ' +
          'server that restores it would skip them.',
      },
      {
        name: 'the log was already compacted once',
        state: {
          ...stateAfterApplying(23),
          log: entries(21, 24),
          lastDiscardedIndex: 20,
          snapshot: { lastIncludedIndex: 20, lastIncludedTerm: 1, data: null },
        },
        calls: [{ call: 'takeSnapshot' }],
        returns: { lastIncludedIndex: 23, lastIncludedTerm: 2 },
        because: 'Entry 23 is the third element of state.log, and has term 2.',
      },
      ...((await isCopiedByCompact()) ? [] : [sharesNothingRow]),
    ],
  });
  await table({
    rule: raftRules.snapshotContents,
    rows: [
      tagged(
        'restored-after-restart',
        await restoreRow('a restarted server restores the snapshot', history, afterRestart),
      ),
      tagged(
        'sessions-in-map',
        await restoreRow('a restarted server restores sessions that contain a Map', sessionsInMap, afterRestart),
      ),
      await restoreRow('a server that has applied two entries restores the snapshot', history, {
        commitIndex: 2,
        lastApplied: 2,
        machine: { ...machineAt(2), deletedLater: true },
        sessions: sessionsAt(2),
      }),
    ],
  });
  // These rows call only the solution's `restore`, so the grader can't attribute their failure to another function.
  const state = await persistedAfter(beforeRequests, [{ call: 'parts.channel.onCommitAdvanced' }, take]);
  await table({
    rule: raftRules.snapshotContents,
    rows: [
      {
        name: 'more entries are applied after the snapshot is restored',
        tags: ['applied-after-snapshot'],
        state,
        calls: restoreApplyRestore,
        check: machineAsAfterCall(0, 24),
        because:
          'Every restore must bring back the state after entry 24, so applying entries 25 and 26 must not modify the snapshot.',
      },
      {
        name: 'more client requests are executed after the snapshot is restored',
        state,
        calls: restoreApplyRestore,
        check: rollsBackSessions,
        because:
          'Every restore must bring back the sessions as of entry 24, so later requests must not modify the snapshot.',
      },
    ],
  });
});

// Compaction.

const restartAfterCompactRows: readonly Row[] = [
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

/** Makes a call for each applied entry and three more, because a solution may discard one entry at a time. */
function stopsWritingRow(lastApplied: Index): Row {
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

test('replaces applied entries with a snapshot, and loses none in a crash', async () => {
  await table({
    rule: raftRules.compaction,
    rows: [
      {
        name: 'all 24 entries are applied',
        state: stateAfterApplying(24),
        calls: [...compactTwice],
        check: allOf(hasBoundedLog, hasValidSnapshot(history), logEndsAt(history, 24)),
        reasons: compactionReasons,
        because: `At most ${RETAINED_MAX} applied entries may stay in the log. A snapshot must replace the older entries.`,
      },
      {
        name: '24 of 27 entries are applied',
        state: stateAfterApplying(24, { commitIndex: 25, length: 27 }),
        calls: [...compactTwice],
        check: allOf(hasBoundedLog, hasValidSnapshot(history), logEndsAt(history, 27)),
        reasons: compactionReasons,
        because:
          'A snapshot must replace older applied entries. Entries 25 to 27 are not applied yet, so they must stay in the log.',
      },
      {
        name: '24 more entries are applied after the first snapshot',
        tags: ['second-snapshot'],
        state: stateAfterApplying(24),
        calls: [
          ...compactTwice,
          {
            call: 'compact',
            sets: {
              ...stateAfterApplying(48),
              log: entries(25, 48),
              lastDiscardedIndex: 24,
              snapshot: { lastIncludedIndex: 24, lastIncludedTerm: 3, data: null },
            },
          },
          { call: 'compact' },
        ],
        check: allOf(hasBoundedLog, hasValidSnapshot(history), logEndsAt(history, 48)),
        reasons: compactionReasons,
        because:
          'The log must be compacted every time it grows too long, and the new snapshot must cover the discarded entries.',
      },
      {
        name: 'nothing is applied yet',
        state: stateAfterApplying(0, { length: 24 }),
        calls: [...compactTwice],
        check: allOf(hasValidSnapshot(history), logEndsAt(history, 24)),
        reasons: snapshotReasons,
        because: 'A snapshot covers only applied entries. Unapplied entries must stay, even if the log is long.',
      },
      {
        name: 'the compacted log and its snapshot must be persisted',
        state: stateAfterApplying(24),
        calls: [...compactTwice],
        check: (outcomes) =>
          outcomes.some(({ effects }) => effects.some(({ kind }) => kind === 'persist'))
            ? undefined
            : plainProblem('nothing was written to disk', wrong.disk('snapshot')),
        because:
          'The log and the snapshot are persistent state. Without a write, a restart would bring back the old log.',
      },
      {
        name: 'entry 25 is appended before any write of compact has finished',
        state: stateAfterApplying(24),
        calls: [
          { call: 'compact', mayWait: true, defersWrites: true },
          { call: 'log.append', args: entries(25, 25), mayWait: true },
          ...compactTwice,
        ],
        check: allOf(hasValidSnapshot(history), logEndsAt(history, 25)),
        reasons: snapshotReasons,
        because:
          'Entry 25 is not applied yet, so it must stay in the log. Other handlers run during an await, so read the log again afterwards.',
      },
    ],
  });
  await table({ rule: raftRules.logWithOffset, rows: [termAfterCompactRow] });
  await table({ rule: raftRules.snapshotContents, rows: restartAfterCompactRows });
  await table({ rule: raftRules.compaction, rows: [1, 6].map(stopsWritingRow) });
  await sample(anyCompaction, 5);
  await simulate({ scenario: compactsAlone, checkers: ['SNAPSHOT', 'APPLY-ORDER', 'REPLICAS'], seeds: 2 });
});

// Sending snapshots.

/** Compacts the log and builds an InstallSnapshot for S2. */
const buildMessageCalls: Row['calls'] = [...compactTwice, { call: 'makeInstallSnapshot', with: 'S2' }];
const leaderFields = {
  role: 'leader',
  leaderId: 'S1',
  nextIndex: { S2: 1, S3: 25 },
  matchIndex: { S2: 0, S3: 24 },
} as const;

const sendsSnapshot: Check = (outcomes) => {
  const message = last(outcomes).result as Partial<InstallSnapshot> | null | undefined;
  if (message === undefined || message === null)
    return {
      kind: 'no-snapshot-sent',
      message: `makeInstallSnapshot returned ${String(message)}; expected an InstallSnapshot message`,
      wrong: wrong.result(),
    };
  const { type, term, leaderId, lastIncludedIndex, lastIncludedTerm, offset } = message;
  const actual = { type, term, leaderId, lastIncludedIndex, lastIncludedTerm, offset };
  const expected = {
    type: 'InstallSnapshot',
    term: 3,
    leaderId: 'S1',
    lastIncludedIndex: 24,
    lastIncludedTerm: 3,
    offset: 0,
  };
  const [field] =
    Object.entries(actual).find(([name, value]) => value !== expected[name as keyof typeof expected]) ?? [];
  return field && plainProblem(describeDifferences('result', actual, expected), wrong.result(field));
};
const sendsNothing: Check = (outcomes) =>
  last(outcomes).result === undefined
    ? undefined
    : plainProblem(
        `makeInstallSnapshot returned ${last(outcomes).result === null ? 'null' : 'a message'}; expected undefined`,
        wrong.result(),
      );

/** Builds a row in which the leader has entries 25 and 26 in its log, and all earlier entries in its snapshot. */
const sendRow = (name: string, nextIndex: Index, check: Check, because: string): Row => ({
  name,
  state: stateAfterApplying(24, leaderFields),
  calls: [
    ...compactTwice,
    {
      call: 'makeInstallSnapshot',
      with: 'S2',
      sets: { log: entries(25, 26), lastDiscardedIndex: 24, nextIndex: { S2: nextIndex, S3: 25 } },
    },
  ],
  check,
  because,
});

/**
 * Builds a row in which the peer needs the first retained entry. A solution that retains some applied entries may not
 * know the term of the entry before that one.
 */
async function firstRetainedEntryRow(): Promise<Row> {
  const state = stateAfterApplying(24, leaderFields);
  const { lastDiscardedIndex } = last(
    await results({ rule: raftRules.sendSnapshot, state, calls: compactTwice }),
  ).state;
  return {
    name: 'the peer needs the first entry that remains after compact',
    state,
    calls: [
      ...compactTwice,
      { call: 'log.termAt', args: [lastDiscardedIndex] },
      { call: 'makeInstallSnapshot', with: 'S2', sets: { nextIndex: { S2: lastDiscardedIndex + 1, S3: 25 } } },
    ],
    check: (outcomes) =>
      outcomes.slice(-2).every(({ result }) => result === undefined)
        ? {
            kind: 'no-snapshot-sent',
            message: `makeInstallSnapshot and termAt(${lastDiscardedIndex}) both returned undefined, so the leader can send neither a snapshot nor AppendEntries`,
            wrong: wrong.result(),
          }
        : undefined,
    because: "If prevLogTerm is no longer known, the leader can't send AppendEntries and must send the snapshot.",
  };
}

test('sends the snapshot when a follower needs a discarded entry', async () => {
  await table({
    rule: raftRules.sendSnapshot,
    rows: [
      tagged(
        'far-from-cut',
        sendRow(
          'the peer needs entry 1',
          1,
          sendsSnapshot,
          'Entry 1 has been discarded, so the leader must send the snapshot, with its own term and id, from offset 0.',
        ),
      ),
      tagged(
        'next-to-cut',
        sendRow(
          'the peer needs the last discarded entry',
          24,
          sendsSnapshot,
          'Entry 24 has been discarded, so the leader must send the snapshot.',
        ),
      ),
      tagged(
        'next-to-cut',
        sendRow(
          'the peer needs the first remaining entry',
          25,
          sendsNothing,
          'Entry 25 is in the log, and the snapshot has the term of entry 24. So the leader can send ' +
            'AppendEntries.',
        ),
      ),
      sendRow(
        'the peer needs the last entry',
        26,
        sendsNothing,
        'The entry is still in the log, so the peer needs no snapshot.',
      ),
      tagged(
        'far-from-cut',
        sendRow('the peer has all entries', 27, sendsNothing, 'The peer is up to date and needs no snapshot.'),
      ),
      {
        name: 'the leader of term 5 resends a snapshot that it first sent in term 3',
        state: stateAfterApplying(24, leaderFields),
        calls: [...buildMessageCalls, { call: 'makeInstallSnapshot', with: 'S2', sets: { currentTerm: 5 } }],
        returns: { term: 5 },
        because:
          'InstallSnapshot carries the current term, even if the snapshot was first sent in term 3. The peer ' +
          'would reject a stale term.',
      },
      {
        name: 'the log was never compacted',
        state: stateAfterApplying(3, { ...leaderFields, nextIndex: { S2: 1, S3: 4 } }),
        calls: [{ call: 'makeInstallSnapshot', with: 'S2' }],
        check: sendsNothing,
        because: 'The log still has all entries, and there is no snapshot to send.',
      },
    ],
  });
  await table({ rule: raftRules.sendSnapshot, rows: [await firstRetainedEntryRow()] });
});

// AppendEntries that overlap the snapshot.

const appendEntries = (prevLogIndex: Index, to: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 3,
  leaderId: 'S2',
  prevLogIndex,
  prevLogTerm: termOf(prevLogIndex),
  entries: entries(prevLogIndex + 1, to),
  leaderCommit: 24,
});

function trimRow(
  name: string,
  state: Partial<RaftState>,
  prevLogIndex: Index,
  to: Index,
  minPrevIndex: Index,
  because: string,
): Row {
  const message = appendEntries(prevLogIndex, to);
  return {
    name,
    state,
    calls: [{ call: 'trim', with: message }],
    check: trimsTo(history, message, minPrevIndex),
    because,
  };
}

const trimUnchangedRow = (
  name: string,
  state: Partial<RaftState>,
  prevLogIndex: Index,
  to: Index,
  because: string,
): Row => ({
  name,
  state,
  calls: [{ call: 'trim', with: appendEntries(prevLogIndex, to) }],
  returns: appendEntries(prevLogIndex, to),
  because,
});

test('skips the part of an AppendEntries that the snapshot already covers', async () => {
  await table({
    rule: raftRules.logWithOffset,
    rows: [
      trimRow(
        'the message starts inside the snapshot and ends after it',
        compactedTo22,
        20,
        24,
        22,
        "Entries 21 and 22 are in the snapshot, so they match the leader's. Only entries 23 and 24 need to be " +
          'compared.',
      ),
      trimRow(
        'the message starts inside the snapshot and also carries new entries',
        fullyCompacted,
        3,
        24,
        22,
        'The snapshot already covers entries 4 to 22. The server still needs entries 23 and 24.',
      ),
      trimRow(
        'the message starts at entry 1',
        compactedTo22,
        0,
        24,
        22,
        'Skip the entries that the snapshot covers, even if the message starts at entry 1.',
      ),
      trimRow(
        'the message ends at the last discarded entry',
        compactedTo22,
        20,
        22,
        22,
        'The snapshot covers the whole message, so the trimmed message has prevLogIndex 22 and no entries.',
      ),
      trimRow(
        'the message ends before the last discarded entry',
        compactedTo22,
        3,
        8,
        22,
        'This message is old, and the snapshot covers all its entries. The server has no reason to reject it.',
      ),
      trimRow(
        'an old heartbeat',
        compactedTo22,
        3,
        3,
        22,
        'The snapshot covers prevLogIndex 3, so this heartbeat must pass the consistency check.',
      ),
      trimUnchangedRow(
        'prevLogIndex is the last discarded entry',
        compactedTo22,
        22,
        24,
        'The consistency check works for entry 22, because the snapshot stores its term.',
      ),
      trimUnchangedRow(
        'the entry at prevLogIndex is still in the log',
        compactedTo22,
        23,
        24,
        'The message refers to no discarded entry, so it stays unchanged.',
      ),
      trimUnchangedRow(
        'prevLogIndex is past the end of the log',
        fullyCompacted,
        23,
        24,
        'Leave the message unchanged. The consistency check from task 2 will reject it.',
      ),
      trimUnchangedRow(
        'the log was never compacted',
        uncompacted,
        20,
        24,
        'No entries have been discarded, so the message stays unchanged.',
      ),
    ],
  });
  await sample(anyTrim, 20);
});

// Receiving snapshots.

interface InstallExample {
  readonly name: string;
  /** The state of the receiver. The snapshot covers 24 entries. */
  readonly receiverState: Partial<RaftState>;
  /** Calls made on the receiver before the snapshot arrives. */
  readonly callsBefore?: Row['calls'];
  readonly term?: Term;
  /** The expected term of the reply. */
  readonly replyTerm?: Term;
  /** Checks role, term and vote. Unlike `checks`, it also runs if the message is only the first of several chunks. */
  readonly roleCheck?: Check;
  readonly checks: readonly Check[];
  readonly because: string;
}

/**
 * Builds a row in which a server receives a snapshot. Only the solution knows its snapshot format, so S1 first builds
 * the message as leader. S1 then switches to `receiverState` and receives its own message.
 */
function installRow({
  name,
  receiverState,
  callsBefore,
  term = 3,
  replyTerm = term,
  roleCheck,
  checks,
  because,
}: InstallExample): Row {
  const sets = followerState(receiverState);
  const install = { call: 'onInstallSnapshot', resultOf: 2, with: { term, leaderId: 'S2' } };
  const calls: Row['calls'] = callsBefore
    ? [...buildMessageCalls, ...callsBefore.map((call, i) => (i === 0 ? { ...call, sets } : call)), install]
    : [...buildMessageCalls, { ...install, sets }];
  const check: Check = (outcomes) => {
    const { result } = last(outcomes);
    const actual = (result as { term?: unknown } | undefined)?.term;
    if (actual !== replyTerm)
      return plainProblem(
        `onInstallSnapshot returned ${canonicalText(result)}; expected a reply with term ${replyTerm}`,
        wrong.result('term'),
      );
    // A snapshot sent in chunks is not installed after the first one.
    const { done } = outcomes[2]?.result as InstallSnapshot;
    return roleCheck?.(outcomes) ?? (done ? allOf(...checks)(outcomes) : undefined);
  };
  return { name, state: stateAfterApplying(24, leaderFields), calls, check, because, reasons: installReasons };
}

const keepsWaitingClient: Check = (outcomes) => {
  const { state, effects } = last(outcomes);
  const hasReplied = effects.some((effect) => effect.kind === 'answer' && effect.id === 105);
  return hasReplied || state.waiting.length > 0
    ? undefined
    : plainProblem('request 105 was removed from state.waiting without a reply', wrong.state('waiting'));
};

const installedChecks: readonly Check[] = [
  snapshotIs(24),
  appliedUpTo(history, 24),
  commitIndexIs(24),
  logEndsAt(history, 24),
  hasValidSnapshot(history),
];
const unchangedChecks = (lastApplied: Index, length: number): readonly Check[] => [
  appliedUpTo(history, lastApplied),
  commitIndexIs(lastApplied),
  logEndsAt(history, length),
  snapshotIs(0),
];

test("installs a snapshot unless the leader's term is stale", async () => {
  await table({
    rule: raftRules.installSnapshot,
    rows: [
      installRow({
        name: 'a snapshot reaches a server with an empty log',
        receiverState: stateAfterApplying(0),
        roleCheck: roleIs('follower', 3, null),
        checks: installedChecks,
        because:
          'A server with an empty log installs the snapshot, replies with its term, and continues after entry 24, which is committed.',
      }),
      installRow({
        name: 'a snapshot reaches a server with a few entries',
        receiverState: stateAfterApplying(2, { length: 5 }),
        checks: installedChecks,
        because:
          "The snapshot covers the server's whole log. The server must discard that log and restore the state after entry 24.",
      }),
      installRow({
        name: 'the snapshot must be on disk before the reply is sent',
        receiverState: stateAfterApplying(2, { length: 5 }),
        checks: [persistsBeforeReply],
        because:
          'Persist the snapshot before replying: the leader will count this server as having all entries up to 24.',
      }),
      installRow({
        name: 'the snapshot comes from a leader with a stale term',
        receiverState: stateAfterApplying(2, { currentTerm: 10, votedFor: 'S1', role: 'candidate', length: 5 }),
        term: 9,
        replyTerm: 10,
        roleCheck: roleIs('candidate', 10, 'S1'),
        checks: unchangedChecks(2, 5),
        because: 'Reject a snapshot from a stale term: reply with the current term and change nothing.',
      }),
      installRow({
        name: 'the snapshot comes from a leader with a higher term',
        receiverState: stateAfterApplying(2, { currentTerm: 9, votedFor: 'S3', length: 5 }),
        term: 10,
        roleCheck: roleIs('follower', 10, null),
        checks: [...installedChecks, persistsBeforeReply],
        because: 'Adopt the higher term, clear votedFor, and persist both before replying.',
      }),
      installRow({
        name: 'a snapshot reaches a candidate in the same term',
        receiverState: stateAfterApplying(2, { currentTerm: 4, votedFor: 'S1', role: 'candidate', length: 5 }),
        term: 4,
        roleCheck: roleIs('follower', 4, 'S1'),
        checks: installedChecks,
        because:
          'Another server has won term 4, so the candidate becomes a follower. It must keep its vote for term 4.',
      }),
      installRow({
        name: 'a snapshot reaches a leader with a lower term',
        receiverState: stateAfterApplying(2, {
          currentTerm: 3,
          votedFor: 'S1',
          role: 'leader',
          length: 5,
          nextIndex: { S2: 1, S3: 1 },
          matchIndex: { S2: 0, S3: 0 },
        }),
        term: 4,
        roleCheck: roleIs('follower', 4, null),
        checks: installedChecks,
        because: 'A leader that receives a snapshot from a higher term must step down and install the snapshot.',
      }),
      installRow({
        name: 'a snapshot reaches a leader with a lower term, while a client waits for entry 5',
        receiverState: stateAfterApplying(2, {
          role: 'leader',
          length: 5,
          waiting: [{ index: 5, term: 1, request: 105 }],
        }),
        term: 4,
        checks: [keepsWaitingClient],
        because:
          'Installing a snapshot must not drop waiting clients. After the server steps down, task 7 replies that their outcome is unknown.',
      }),
      {
        name: 'a snapshot from term 4 arrives; before any write has finished, this server votes in term 5',
        state: stateAfterApplying(24, leaderFields),
        calls: [
          ...buildMessageCalls,
          {
            call: 'onInstallSnapshot',
            resultOf: 2,
            with: { term: 4, leaderId: 'S2' },
            sets: followerState(stateAfterApplying(2)),
            mayWait: true,
            defersWrites: true,
          },
          { call: 'compact', sets: { currentTerm: 5, votedFor: 'S3' }, mayWait: true },
        ],
        check: roleIs('follower', 5, 'S3'),
        because:
          'A term never decreases. Other messages are handled during an await, so compare the terms and adopt the higher one together.',
      },
      installRow({
        name: 'a snapshot reaches a server with a longer log, whose entries from 21 on were never committed',
        receiverState: stateAfterApplying(2, { log: logOf(...Array<Term>(26).fill(1)) }),
        checks: installedChecks,
        because:
          "This server's entry 24 has term 1, but the snapshot's has term 3. Entries 25 and 26 follow the wrong entry, so the log must be emptied.",
      }),
    ],
  });
  await sample(anyReply, 2);
  await simulate({ scenario: installsOnce, checkers: ['DUR', 'SNAPSHOT'], seeds: 1 });
});

/** The leader's next entries continue the log from wherever it ends when the solution first waits. */
async function extendedDuringInstallRow(): Promise<Row> {
  const state = stateAfterApplying(24, leaderFields);
  const sets = followerState(stateAfterApplying(2, { length: 23 }));
  const install = { call: 'onInstallSnapshot', resultOf: 2, with: { term: 4, leaderId: 'S2' }, sets };
  const calls: Row['calls'] = [...buildMessageCalls, { ...install, mayWait: true, defersWrites: true, timers: 0 }];
  const { log, lastDiscardedIndex } = last(await results({ rule: raftRules.lateSnapshot, state, calls })).state;
  const args = entries(lastDiscardedIndex + log.length + 1, 26);
  return {
    name: 'a snapshot arrives; before any write for it has finished, the same leader extends the log to entry 26',
    state,
    calls: [...calls, { call: 'log.append', args, sets: { currentTerm: 4 }, mayWait: true }],
    check: logEndsAt(history, 26),
    because:
      'The leader may have counted entries 25 and 26. The log can change during an await, so compare it with the snapshot afterwards.',
  };
}

test('keeps entries and state that are newer than a received snapshot', async () => {
  await table({
    rule: raftRules.lateSnapshot,
    rows: [
      tagged(
        'log-beyond-snapshot',
        installRow({
          name: "the log has the snapshot's last entry and two more",
          receiverState: stateAfterApplying(2, { length: 26 }),
          checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 26), hasValidSnapshot(history)],
          because:
            'The log matches the snapshot at entry 24, so keep entries 25 and 26. The leader may already have counted them. Entries up to 24 are committed.',
        }),
      ),
      tagged(
        'log-beyond-snapshot',
        installRow({
          name: "the log has the snapshot's last entry and two more, and the leader's term is higher",
          receiverState: stateAfterApplying(2, { length: 26 }),
          term: 4,
          checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 26), hasValidSnapshot(history)],
          because:
            'Entry 24 has term 3 in both the log and the snapshot, so entries 25 and 26 must stay. The ' +
            "leader's current term doesn't matter here.",
        }),
      ),
      installRow({
        name: "the log ends with the snapshot's last entry",
        receiverState: stateAfterApplying(2, { length: 24 }),
        checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 24), hasValidSnapshot(history)],
        because: "A snapshot covers only committed entries, so commitIndex must reach the snapshot's last index.",
      }),
      tagged(
        'late-snapshot',
        installRow({
          name: 'a snapshot arrives late, after the server has applied six more entries',
          receiverState: stateAfterApplying(30),
          checks: unchangedChecks(30, 30),
          because: 'This snapshot is stale. Restoring it would roll the state machine back to entry 24.',
        }),
      ),
      installRow({
        name: 'the same snapshot arrives twice',
        receiverState: stateAfterApplying(24, { length: 26 }),
        checks: [appliedUpTo(history, 24), commitIndexIs(24), logEndsAt(history, 26)],
        because:
          'The server has already applied every entry in this snapshot, so it must keep its state and its later entries.',
      }),
      tagged(
        'commit-beyond-snapshot',
        installRow({
          name: "commitIndex is past the snapshot's end, but lastApplied is not",
          receiverState: stateAfterApplying(20, { commitIndex: 30, length: 30 }),
          checks: [appliedUpTo(history, 20, 24), commitIndexIs(30), logEndsAt(history, 30), hasValidSnapshot(history)],
          because: 'commitIndex never decreases, and the entries up to 30 must stay.',
        }),
      ),
      tagged(
        'late-snapshot',
        installRow({
          name: 'a snapshot arrives late, and the server already has a newer one',
          receiverState: stateAfterApplying(48),
          callsBefore: [...compactTwice],
          checks: [
            appliedUpTo(history, 48),
            commitIndexIs(48),
            logEndsAt(history, 48),
            snapshotIs(48),
            hasValidSnapshot(history),
          ],
          because: 'The server must keep its newer snapshot. The older one does not cover all the discarded entries.',
        }),
      ),
      installRow({
        name: 'the log has a conflicting entry at index 24',
        receiverState: stateAfterApplying(2, {
          log: [...entries(1, 2), ...logOf(...Array<Term>(26).fill(2)).slice(2)],
        }),
        checks: installedChecks,
        because:
          "This server's entry 24 has term 2, so its log conflicts with the snapshot. The server must discard its whole " +
          'log.',
      }),
      installRow({
        name: 'the snapshot has a higher term but no new entries',
        receiverState: stateAfterApplying(24, { currentTerm: 3, votedFor: 'S3' }),
        term: 5,
        roleCheck: roleIs('follower', 5, null),
        checks: [appliedUpTo(history, 24), commitIndexIs(24), logEndsAt(history, 24), persistsBeforeReply],
        because: 'The server already has these entries, but must still persist the new term.',
      }),
      installRow({
        name: 'a candidate gets a snapshot with no new entries from the leader of its own term',
        receiverState: stateAfterApplying(24, { currentTerm: 4, votedFor: 'S1', role: 'candidate' }),
        term: 4,
        roleCheck: roleIs('follower', 4, 'S1'),
        checks: [appliedUpTo(history, 24), commitIndexIs(24), logEndsAt(history, 24)],
        because: 'Another server has won term 4, so the candidate must become a follower, whatever the snapshot holds.',
      }),
      installRow({
        name: "the log has a conflicting entry at index 24, with a higher term than the snapshot's",
        receiverState: stateAfterApplying(2, { currentTerm: 4, log: logOf(...terms(23), 4, 4, 4) }),
        term: 5,
        checks: installedChecks,
        because:
          "This server's entry 24 has term 4, but the committed one has term 3. Any other term is a conflict, so the server must discard its whole log.",
      }),
    ],
  });
  await sample(anyReceiver, 8);
  await table({ rule: raftRules.lateSnapshot, rows: [await extendedDuringInstallRow()] });
});

// Replies to InstallSnapshot.

const leaderState = (overrides: Partial<RaftState> = {}): Partial<RaftState> =>
  stateAfterApplying(26, {
    ...leaderFields,
    votedFor: 'S1',
    nextIndex: { S2: 1, S3: 27 },
    matchIndex: { S2: 0, S3: 26 },
    ...overrides,
  });

/**
 * Returns a follower's acknowledgement of the snapshot. It has only the term until step 6 is written. After that, it
 * also has any fields that the solution adds, such as `nextOffset`.
 */
async function buildAcknowledgement(): Promise<InstallSnapshotReply> {
  const outcomes = await results({
    rule: raftRules.installSnapshot,
    state: stateAfterApplying(24, leaderFields),
    calls: [
      ...buildMessageCalls,
      { call: 'onInstallSnapshot', resultOf: 2, sets: { ...stateAfterApplying(0), role: 'follower' } },
    ],
  }).catch(() => []);
  return { ...(outcomes.at(-1)?.result as object | undefined), term: 3 };
}

/**
 * S1 builds an InstallSnapshot up to entry 24, and then receives `reply` in the state `leader`. The solution creates the
 * request and snapshots because it may read their data.
 */
const replySetup = (leader: Partial<RaftState>, reply: InstallSnapshotReply): Pick<Row, 'state' | 'calls'> => ({
  state: stateAfterApplying(24, leaderFields),
  calls: [
    ...buildMessageCalls,
    { call: 'compact', sets: leader },
    { call: 'compact' },
    { call: 'onInstallSnapshotReply', with: { from: 'S2', reply }, resultOf: { request: 2 } },
  ],
});

/** Leaves the write that the row's last call starts unfinished. */
const duringLastWrite = (row: Row): Row => ({
  ...row,
  calls: row.calls.map((call, i) =>
    i === row.calls.length - 1 ? { ...call, mayWait: true, defersWrites: true } : call,
  ),
});

const replyRow = (
  name: string,
  leader: Partial<RaftState>,
  reply: InstallSnapshotReply,
  leaves: Partial<RaftState>,
  because: string,
): Row => ({
  name,
  ...replySetup(leader, reply),
  leaves,
  because,
});

/** Another handler raises matchIndex while any write that the reply starts is unfinished. */
function overtakenReplyRow(reply: InstallSnapshotReply): Row {
  const row = duringLastWrite(
    replyRow(
      'the reply arrives; before any write for it has finished, the peer acknowledges entry 26',
      leaderState(),
      reply,
      { matchIndex: { S2: 26, S3: 26 } },
      'matchIndex never decreases. Other handlers run during an await, so read and change it together.',
    ),
  );
  const sets = { matchIndex: { S2: 26, S3: 26 }, nextIndex: { S2: 27, S3: 27 } };
  return { ...row, calls: [...row.calls, { call: 'compact', sets, mayWait: true }] };
}

const acceptedRow = (name: string, leader: Partial<RaftState>, reply: InstallSnapshotReply, because: string): Row => ({
  name,
  ...replySetup(leader, reply),
  check: (outcomes) => {
    const { matchIndex, nextIndex } = last(outcomes).state;
    const { done } = outcomes[2]?.result as InstallSnapshot;
    const [match, next] = done ? [24, 25] : [0, nextIndex['S2']];
    return matchIndex['S2'] === match && nextIndex['S2'] === next
      ? undefined
      : plainProblem(
          `matchIndex[S2] is ${matchIndex['S2']} and nextIndex[S2] is ${nextIndex['S2']}; expected ${done ? 'matchIndex 24, nextIndex 25' : 'matchIndex 0 until the last chunk is acknowledged'}`,
          wrong.state(matchIndex['S2'] === match ? 'nextIndex' : 'matchIndex', 'S2'),
        );
  },
  because,
});

test('updates matchIndex and the term from InstallSnapshot replies', async () => {
  const acknowledgement = await buildAcknowledgement();
  await table({
    rule: raftRules.installSnapshot,
    rows: [
      acceptedRow(
        'the peer has installed the snapshot',
        stateAfterApplying(24, { ...leaderFields, length: 26 }),
        acknowledgement,
        'The peer now has everything up to entry 24 and needs entry 25. (With chunks, only after the last chunk.)',
      ),
      acceptedRow(
        'the peer has installed the snapshot, and meanwhile the leader has taken a newer one',
        stateAfterApplying(48, leaderFields),
        acknowledgement,
        'The snapshot that was sent goes up to entry 24. The peer has confirmed nothing after that.',
      ),
      replyRow(
        'the reply arrives late, after the peer has acknowledged later entries',
        leaderState({ nextIndex: { S2: 27, S3: 27 }, matchIndex: { S2: 26, S3: 26 } }),
        acknowledgement,
        { matchIndex: { S2: 26, S3: 26 }, nextIndex: { S2: 27, S3: 27 } },
        'The peer has already confirmed entries 25 and 26, so neither matchIndex nor nextIndex may decrease.',
      ),
      replyRow(
        'the reply carries a higher term',
        leaderState(),
        { term: 5 },
        { role: 'follower', currentTerm: 5, votedFor: null, matchIndex: { S2: 0, S3: 26 } },
        'The reply carries a higher term, so the peer rejected the snapshot. The leader must adopt that term, clear votedFor and step down.',
      ),
      replyRow(
        'the reply carries term 10, and the leader is in term 9',
        leaderState({ currentTerm: 9 }),
        { term: 10 },
        { role: 'follower', currentTerm: 10, votedFor: null },
        'Term 10 is higher than term 9, so the leader must step down.',
      ),
      {
        name: 'a higher term from a reply must be persisted',
        ...replySetup(leaderState(), { term: 5 }),
        check: (outcomes) =>
          last(outcomes).effects.some(({ kind }) => kind === 'persist')
            ? undefined
            : plainProblem('the higher term was not written to disk', wrong.disk('currentTerm')),
        because: 'Persist the new currentTerm, or the server would return to term 3 after a crash.',
      },
      duringLastWrite({
        name: 'the higher term from a reply is still being written',
        ...replySetup(leaderState(), { term: 5 }),
        check: (outcomes) => {
          const { role, currentTerm } = last(outcomes).state;
          return role === 'leader' && currentTerm === 5
            ? plainProblem('it is the leader of term 5, which it has not won', wrong.state('role'))
            : undefined;
        },
        because: 'Other handlers run during a write, so the role must change together with the term.',
      }),
      replyRow(
        'the reply is for a request from an earlier term',
        leaderState({ currentTerm: 5 }),
        acknowledgement,
        { role: 'leader', currentTerm: 5, matchIndex: { S2: 0, S3: 26 } },
        "This server sent the request in term 3, and now leads term 5. The peer's log may have changed since " +
          'then, so ignore the reply.',
      ),
      replyRow(
        'the peer is in the current term and rejects a request from an earlier term',
        leaderState({ currentTerm: 5 }),
        { term: 5 },
        { role: 'leader', currentTerm: 5, matchIndex: { S2: 0, S3: 26 } },
        'The leader must ignore this reply: the peer was in term 5, and so rejected the request from ' + 'term 3.',
      ),
      replyRow(
        'the reply arrives after the server has stepped down',
        leaderState({ currentTerm: 3, role: 'follower' }),
        acknowledgement,
        { role: 'follower', currentTerm: 3, matchIndex: { S2: 0, S3: 26 } },
        'Only a leader updates matchIndex.',
      ),
      overtakenReplyRow(acknowledgement),
    ],
  });
});
