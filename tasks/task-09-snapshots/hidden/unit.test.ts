// Calls the learner's functions directly. A compacted log must keep its indices, a snapshot must hold exactly the
// applied state, and InstallSnapshot must bring a follower up to date without losing an entry that the leader may have
// counted (Raft §7). The fixed rows share one log, with term 1 up to entry 20, term 2 up to entry 23, and then term 3.

import { allOf, logOf, persistsBeforeReply, plainProblem } from '#harness/suite';
import { raftRules, sample, simulate, table, test, wrong } from '#harness/suite';
import type { Row } from '#harness/suite';
import type { Term } from '#tasks/task-09-snapshots';
import { afterRestart, appendEntries, beforeRequests, buildMessageCalls, callEntriesFrom } from './calls.ts';
import { callLastIndex, callTakeSnapshot, callTermAt, compactedTo10, compactedTo22, compactTwice } from './calls.ts';
import { entries, followerState, fullyCompacted, history, leaderFields, leaderState, machineAt } from './calls.ts';
import { RETAINED_MAX, sessionsAt, sessionsInMap, stateAfterApplying, terms, uncompacted } from './calls.ts';
import { appliedUpTo, commitIndexIs, compactionReasons, hasBoundedLog, hasValidSnapshot, last } from './checks.ts';
import { logEndsAt, machineAsAfterCall, rollsBackSessions, sharesNothing, snapshotReasons, termsAt } from './checks.ts';
import { anyCompaction, anyLogAccess, anyReceiver, anyReply, anyTrim } from './fuzz.ts';
import { accessorRow, changeRows, isCopiedByCompact, persistedAfter, restartAfterCompactRows } from './rows.ts';
import { restoreRow, stopsWritingRow, trimRow, trimUnchangedRow } from './rows.ts';
import { compactsAlone, installsOnce } from './scenarios.ts';
import { countsSnapshot, installedChecks, keepsWaitingClient, roleIs } from './transfer-checks.ts';
import { sendsNothing, sendsSnapshot, snapshotIs, unchangedChecks } from './transfer-checks.ts';
import { buildAcknowledgement, duringLastWrite, extendedDuringInstallRow } from './transfer-rows.ts';
import { firstRetainedEntryRow, installRow, overtakenReplyRow, replyRow, sendRow } from './transfer-rows.ts';

test('finds log entries by index before and after compaction', async () => {
  // The rows call the accessors on logs from which no, some or all entries were discarded.
  await table({
    rule: raftRules.logWithOffset,
    rows: [
      // lastIndex must count the discarded entries.
      accessorRow({
        name: 'lastIndex of a log that was never compacted',
        tags: ['uncompacted'],
        state: uncompacted,
        call: callLastIndex,
        returns: 24,
        because: 'The log has 24 entries.',
      }),
      accessorRow({
        name: 'lastIndex after ten entries were discarded',
        state: compactedTo10,
        call: callLastIndex,
        returns: 24,
        because: 'Discarding earlier entries does not change the last index, so lastIndex is still 24.',
      }),
      accessorRow({
        name: 'lastIndex after all entries were discarded',
        state: fullyCompacted,
        call: callLastIndex,
        returns: 22,
        because: 'All entries have been discarded, but the last index is still 22.',
      }),
      accessorRow({
        name: 'lastIndex of a server that never had an entry',
        tags: ['empty-log'],
        state: {},
        call: callLastIndex,
        returns: 0,
        because: 'An empty log has last index 0.',
      }),
      // termAt must know the remaining entries and the last discarded one, and no others.
      accessorRow({
        name: 'termAt(0) on a log that was never compacted',
        tags: ['uncompacted'],
        state: uncompacted,
        call: callTermAt(0),
        returns: 0,
        because: 'Index 0 has term 0.',
      }),
      accessorRow({
        name: 'termAt(21) on a log that was never compacted',
        tags: ['uncompacted'],
        state: uncompacted,
        call: callTermAt(21),
        returns: 2,
        because: 'Entry 21 has term 2.',
      }),
      accessorRow({
        name: 'termAt(21) after ten entries were discarded',
        state: compactedTo10,
        call: callTermAt(21),
        returns: 2,
        because: 'Entry 21 is the eleventh element of state.log.',
      }),
      accessorRow({
        name: 'termAt(11), the first remaining entry',
        state: compactedTo10,
        call: callTermAt(11),
        returns: 1,
        because: 'Entry 11 is the first element of state.log.',
      }),
      accessorRow({
        name: 'termAt(24), the last entry',
        state: compactedTo22,
        call: callTermAt(24),
        returns: 3,
        because: 'Entry 24 has term 3.',
      }),
      accessorRow({
        name: 'termAt of the last discarded entry',
        state: compactedTo22,
        call: callTermAt(22),
        returns: 2,
        because:
          'The snapshot keeps the term of the last discarded entry, because AppendEntries needs it as prevLogTerm.',
      }),
      accessorRow({
        name: 'termAt of the last discarded entry, when state.log is empty',
        state: fullyCompacted,
        call: callTermAt(22),
        returns: 2,
        because:
          'Elections need the term of the last entry. The last entry is entry 22, and the snapshot stores its term.',
      }),
      accessorRow({
        name: 'termAt past the end of the log',
        state: compactedTo22,
        call: callTermAt(25),
        returns: undefined,
        because: 'There is no entry 25.',
      }),
      accessorRow({
        name: 'termAt of an entry that was discarded long ago',
        state: compactedTo22,
        call: callTermAt(5),
        returns: undefined,
        because: 'Entry 5 has been discarded, so its term is unknown.',
      }),
      // entriesFrom must take a log index, and return nothing if that entry is not in the log.
      accessorRow({
        name: 'entriesFrom(23) on a log that was never compacted',
        tags: ['uncompacted'],
        state: uncompacted,
        call: callEntriesFrom(23),
        returns: entries(23, 24),
        because: 'The entries from index 23 on are 23 and 24.',
      }),
      accessorRow({
        name: 'entriesFrom(23) after ten entries were discarded',
        state: compactedTo10,
        call: callEntriesFrom(23),
        returns: entries(23, 24),
        because:
          'entriesFrom takes a log index, not a position in state.log. The entries from index 23 on are 23 and 24.',
      }),
      accessorRow({
        name: 'entriesFrom, starting at the first remaining entry',
        state: compactedTo22,
        call: callEntriesFrom(23),
        returns: entries(23, 24),
        because: 'The range starts at the first remaining entry, so entriesFrom returns all remaining entries.',
      }),
      accessorRow({
        name: 'entriesFrom, starting past the end of the log',
        state: compactedTo22,
        call: callEntriesFrom(25),
        returns: [],
        because: 'There are no entries after the end of the log.',
      }),
      accessorRow({
        name: 'entriesFrom, starting at the last discarded entry',
        state: compactedTo22,
        call: callEntriesFrom(22),
        returns: [],
        because: "Entry 22 was discarded, so the log can't return a range that starts there.",
      }),
      // append and truncateFrom must change only the end of the log.
      ...changeRows,
    ],
  });
  // Random reads and changes, compared with a plain array, at indices up to about 2^31.
  await sample(anyLogAccess, 10);
});

test('saves exactly the applied state in a snapshot, and restores it', async () => {
  // The grader modifies the returned snapshot, so that shared objects show in the state.
  const sharesNothingRow: Row = {
    name: "the snapshot is independent of the server's state",
    state: stateAfterApplying(24),
    calls: [{ ...callTakeSnapshot, mutatesResult: true }],
    check: sharesNothing,
    because: 'Later commands must never change the snapshot.',
  };
  // A snapshot must end at lastApplied, wherever commitIndex and the log end.
  await table({
    rule: raftRules.snapshotContents,
    rows: [
      {
        name: 'all entries are applied',
        state: stateAfterApplying(24),
        calls: [callTakeSnapshot],
        returns: { lastIncludedIndex: 24, lastIncludedTerm: 3 },
        because: 'The last applied entry is entry 24, with term 3.',
      },
      {
        name: 'commitIndex is ahead of lastApplied',
        tags: ['commit-ahead-of-applied'],
        state: stateAfterApplying(22, { commitIndex: 24, length: 26 }),
        calls: [callTakeSnapshot],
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
        calls: [callTakeSnapshot],
        returns: { lastIncludedIndex: 23, lastIncludedTerm: 2 },
        because: 'Entry 23 is the third element of state.log, and has term 2.',
      },
      // A solution may leave the copying to compact.
      ...((await isCopiedByCompact()) ? [] : [sharesNothingRow]),
    ],
  });
  // restore must replace the machine and the sessions with the snapshot's, whatever the server had before.
  await table({
    rule: raftRules.snapshotContents,
    rows: [
      await restoreRow({
        name: 'a restarted server restores the snapshot',
        tags: ['restored-after-restart'],
        restoredIn: afterRestart,
      }),
      await restoreRow({
        name: 'a restarted server restores sessions that contain a Map',
        tags: ['sessions-in-map'],
        source: sessionsInMap,
        restoredIn: afterRestart,
      }),
      await restoreRow({
        name: 'a server that has applied two entries restores the snapshot',
        restoredIn: {
          commitIndex: 2,
          lastApplied: 2,
          machine: { ...machineAt(2), deletedLater: true },
          sessions: sessionsAt(2),
        },
      }),
    ],
  });
  // restore must copy, or later commands change the snapshot. These rows call only the solution's `restore`, so the
  // grader can't attribute their failure to another function.
  const restoreApplyRestore: Row['calls'] = [
    { call: 'restore' },
    { call: 'parts.channel.onCommitAdvanced', sets: { commitIndex: 26 } },
    { call: 'restore', sets: afterRestart },
  ];
  const state = await persistedAfter(beforeRequests, [{ call: 'parts.channel.onCommitAdvanced' }, callTakeSnapshot]);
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

test('replaces applied entries with a snapshot, and loses none in a crash', async () => {
  // compact must bound the log, discard only what its snapshot covers, and persist the result.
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
  // A solution may retain some applied entries, so its lastDiscardedIndex may be below the snapshot's last index.
  const indicesNearSnapshotEnd = [19, 20, 21, 22, 23, 24];
  await table({
    rule: raftRules.logWithOffset,
    rows: [
      {
        name: 'termAt after compact has discarded entries',
        tags: ['own-compaction'],
        state: stateAfterApplying(24),
        calls: [...compactTwice, ...indicesNearSnapshotEnd.map(callTermAt)],
        check: termsAt(indicesNearSnapshotEnd),
        because:
          "Entries 21 to 23 have term 2, and entry 24 has term 3. lastIncludedTerm applies only to the snapshot's " +
          'last entry.',
      },
    ],
  });
  // A restart must bring back the state in the snapshot, even if more entries were applied after it was taken.
  await table({ rule: raftRules.snapshotContents, rows: restartAfterCompactRows });
  // Each finished write calls compact again, so compact must stop writing when no further entry is applied.
  await table({ rule: raftRules.compaction, rows: [1, 6].map(stopsWritingRow) });
  // Random servers in any role compact after batches of random size, and then restart.
  await sample(anyCompaction, 5);
  // A row sees that a write happens, but not what it contains. Here a snapshot on disk must cover the discarded entries
  // after every write (SNAPSHOT), and the server must recover from it (APPLY-ORDER, REPLICAS).
  await simulate({ scenario: compactsAlone, checkers: ['SNAPSHOT', 'APPLY-ORDER', 'REPLICAS'], seeds: 2 });
});

test('sends the snapshot when a follower needs a discarded entry', async () => {
  // The peer needs an entry on either side of the last discarded one, which is entry 24.
  await table({
    rule: raftRules.sendSnapshot,
    rows: [
      sendRow({
        name: 'the peer needs entry 1',
        tags: ['far-from-cut'],
        nextIndex: 1,
        check: sendsSnapshot,
        because:
          'Entry 1 has been discarded, so the leader must send the snapshot, with its own term and id, from offset 0.',
      }),
      sendRow({
        name: 'the peer needs the last discarded entry',
        tags: ['next-to-cut'],
        nextIndex: 24,
        check: sendsSnapshot,
        because: 'Entry 24 has been discarded, so the leader must send the snapshot.',
      }),
      sendRow({
        name: 'the peer needs the first remaining entry',
        tags: ['next-to-cut'],
        nextIndex: 25,
        check: sendsNothing,
        because:
          'Entry 25 is in the log, and the snapshot has the term of entry 24. So the leader can send ' +
          'AppendEntries.',
      }),
      sendRow({
        name: 'the peer needs the last entry',
        nextIndex: 26,
        check: sendsNothing,
        because: 'The entry is still in the log, so the peer needs no snapshot.',
      }),
      sendRow({
        name: 'the peer has all entries',
        tags: ['far-from-cut'],
        nextIndex: 27,
        check: sendsNothing,
        because: 'The peer is up to date and needs no snapshot.',
      }),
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
  // A solution that retains some applied entries may not know the prevLogTerm for the first of them.
  await table({ rule: raftRules.sendSnapshot, rows: [await firstRetainedEntryRow()] });
});

test('skips the part of an AppendEntries that the snapshot already covers', async () => {
  // A message that starts before the last discarded entry must be trimmed, and any other must stay unchanged.
  await table({
    rule: raftRules.logWithOffset,
    rows: [
      trimRow({
        name: 'the message starts inside the snapshot and ends after it',
        state: compactedTo22,
        message: appendEntries(20, 24),
        minPrevIndex: 22,
        because:
          "Entries 21 and 22 are in the snapshot, so they match the leader's. Only entries 23 and 24 need to be " +
          'compared.',
      }),
      trimRow({
        name: 'the message starts inside the snapshot and also carries new entries',
        state: fullyCompacted,
        message: appendEntries(3, 24),
        minPrevIndex: 22,
        because: 'The snapshot already covers entries 4 to 22. The server still needs entries 23 and 24.',
      }),
      trimRow({
        name: 'the message starts at entry 1',
        state: compactedTo22,
        message: appendEntries(0, 24),
        minPrevIndex: 22,
        because: 'Skip the entries that the snapshot covers, even if the message starts at entry 1.',
      }),
      trimRow({
        name: 'the message ends at the last discarded entry',
        state: compactedTo22,
        message: appendEntries(20, 22),
        minPrevIndex: 22,
        because: 'The snapshot covers the whole message, so the trimmed message has prevLogIndex 22 and no entries.',
      }),
      trimRow({
        name: 'the message ends before the last discarded entry',
        state: compactedTo22,
        message: appendEntries(3, 8),
        minPrevIndex: 22,
        because: 'This message is old, and the snapshot covers all its entries. The server has no reason to reject it.',
      }),
      trimRow({
        name: 'an old heartbeat',
        state: compactedTo22,
        message: appendEntries(3, 3),
        minPrevIndex: 22,
        because: 'The snapshot covers prevLogIndex 3, so this heartbeat must pass the consistency check.',
      }),
      trimUnchangedRow({
        name: 'prevLogIndex is the last discarded entry',
        state: compactedTo22,
        message: appendEntries(22, 24),
        because: 'The consistency check works for entry 22, because the snapshot stores its term.',
      }),
      trimUnchangedRow({
        name: 'the entry at prevLogIndex is still in the log',
        state: compactedTo22,
        message: appendEntries(23, 24),
        because: 'The message refers to no discarded entry, so it stays unchanged.',
      }),
      trimUnchangedRow({
        name: 'prevLogIndex is past the end of the log',
        state: fullyCompacted,
        message: appendEntries(23, 24),
        because: 'Leave the message unchanged. The consistency check from task 2 will reject it.',
      }),
      trimUnchangedRow({
        name: 'the log was never compacted',
        state: uncompacted,
        message: appendEntries(20, 24),
        because: 'No entries have been discarded, so the message stays unchanged.',
      }),
    ],
  });
  // Random messages around the last discarded entry. The follower's own entries may conflict with them.
  await sample(anyTrim, 20);
});

test("installs a snapshot unless the leader's term is stale", async () => {
  // No receiver has the snapshot's last entry, 24. The rows vary its role, its term and its log.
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
  // Random late replies to a snapshot, by which time either server may be in a higher term.
  await sample(anyReply, 2);
  // A row sees that a write happens, but not what it contains. Here the snapshot must be on disk before the reply
  // (DUR), and cover the discarded entries after every write (SNAPSHOT).
  await simulate({ scenario: installsOnce, checkers: ['DUR', 'SNAPSHOT'], seeds: 1 });
});

test('keeps entries and state that are newer than a received snapshot', async () => {
  // Each receiver already has an entry 24. It must keep its later entries and state unless that entry conflicts.
  await table({
    rule: raftRules.lateSnapshot,
    rows: [
      installRow({
        name: "the log has the snapshot's last entry and two more",
        tags: ['log-beyond-snapshot'],
        receiverState: stateAfterApplying(2, { length: 26 }),
        checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 26), hasValidSnapshot(history)],
        because:
          'The log matches the snapshot at entry 24, so keep entries 25 and 26. The leader may already have counted them. Entries up to 24 are committed.',
      }),
      installRow({
        name: "the log has the snapshot's last entry and two more, and the leader's term is higher",
        tags: ['log-beyond-snapshot'],
        receiverState: stateAfterApplying(2, { length: 26 }),
        term: 4,
        checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 26), hasValidSnapshot(history)],
        because:
          'Entry 24 has term 3 in both the log and the snapshot, so entries 25 and 26 must stay. The ' +
          "leader's current term doesn't matter here.",
      }),
      installRow({
        name: "the log ends with the snapshot's last entry",
        receiverState: stateAfterApplying(2, { length: 24 }),
        checks: [appliedUpTo(history, 2, 24), commitIndexIs(24), logEndsAt(history, 24), hasValidSnapshot(history)],
        because: "A snapshot covers only committed entries, so commitIndex must reach the snapshot's last index.",
      }),
      installRow({
        name: 'a snapshot arrives late, after the server has applied six more entries',
        tags: ['late-snapshot'],
        receiverState: stateAfterApplying(30),
        checks: unchangedChecks(30, 30),
        because: 'This snapshot is stale. Restoring it would roll the state machine back to entry 24.',
      }),
      installRow({
        name: 'the same snapshot arrives twice',
        receiverState: stateAfterApplying(24, { length: 26 }),
        checks: [appliedUpTo(history, 24), commitIndexIs(24), logEndsAt(history, 26)],
        because:
          'The server has already applied every entry in this snapshot, so it must keep its state and its later entries.',
      }),
      installRow({
        name: "commitIndex is past the snapshot's end, but lastApplied is not",
        tags: ['commit-beyond-snapshot'],
        receiverState: stateAfterApplying(20, { commitIndex: 30, length: 30 }),
        checks: [appliedUpTo(history, 20, 24), commitIndexIs(30), logEndsAt(history, 30), hasValidSnapshot(history)],
        because: 'commitIndex never decreases, and the entries up to 30 must stay.',
      }),
      installRow({
        name: 'a snapshot arrives late, and the server already has a newer one',
        tags: ['late-snapshot'],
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
  // Random receivers in any role and term, whose logs are shorter, longer or conflicting.
  await sample(anyReceiver, 8);
  // Entries that arrive while the installation awaits a write must survive it.
  await table({ rule: raftRules.lateSnapshot, rows: [await extendedDuringInstallRow()] });
});

test('updates matchIndex and the term from InstallSnapshot replies', async () => {
  // The reply comes from the solution itself, because a design with chunks adds fields to it.
  const acknowledgement = await buildAcknowledgement();
  await table({
    rule: raftRules.snapshotReply,
    rows: [
      replyRow({
        name: 'the peer has installed the snapshot',
        leader: stateAfterApplying(24, { ...leaderFields, length: 26 }),
        reply: acknowledgement,
        check: countsSnapshot,
        because:
          'The peer now has everything up to entry 24 and needs entry 25. (With chunks, only after the last chunk.)',
      }),
      replyRow({
        name: 'the peer has installed the snapshot, and meanwhile the leader has taken a newer one',
        leader: stateAfterApplying(48, leaderFields),
        reply: acknowledgement,
        check: countsSnapshot,
        because: 'The snapshot that was sent goes up to entry 24. The peer has confirmed nothing after that.',
      }),
      replyRow({
        name: 'the reply arrives late, after the peer has acknowledged later entries',
        leader: leaderState({ nextIndex: { S2: 27, S3: 27 }, matchIndex: { S2: 26, S3: 26 } }),
        reply: acknowledgement,
        leaves: { matchIndex: { S2: 26, S3: 26 }, nextIndex: { S2: 27, S3: 27 } },
        because: 'The peer has already confirmed entries 25 and 26, so neither matchIndex nor nextIndex may decrease.',
      }),
      replyRow({
        name: 'the reply carries a higher term',
        leader: leaderState(),
        reply: { term: 5 },
        leaves: { role: 'follower', currentTerm: 5, votedFor: null, matchIndex: { S2: 0, S3: 26 } },
        because:
          'The reply carries a higher term, so the peer rejected the snapshot. The leader must adopt that term, clear votedFor and step down.',
      }),
      replyRow({
        name: 'the reply carries term 10, and the leader is in term 9',
        leader: leaderState({ currentTerm: 9 }),
        reply: { term: 10 },
        leaves: { role: 'follower', currentTerm: 10, votedFor: null },
        because: 'Term 10 is higher than term 9, so the leader must step down.',
      }),
      replyRow({
        name: 'a higher term from a reply must be persisted',
        leader: leaderState(),
        reply: { term: 5 },
        check: (outcomes) =>
          last(outcomes).effects.some(({ kind }) => kind === 'persist')
            ? undefined
            : plainProblem('the higher term was not written to disk', wrong.disk('currentTerm')),
        because: 'Persist the new currentTerm, or the server would return to term 3 after a crash.',
      }),
      duringLastWrite(
        replyRow({
          name: 'the higher term from a reply is still being written',
          leader: leaderState(),
          reply: { term: 5 },
          check: (outcomes) => {
            const { role, currentTerm } = last(outcomes).state;
            return role === 'leader' && currentTerm === 5
              ? plainProblem('it is the leader of term 5, which it has not won', wrong.state('role'))
              : undefined;
          },
          because: 'Other handlers run during a write, so the role must change together with the term.',
        }),
      ),
      replyRow({
        name: 'the reply is for a request from an earlier term',
        leader: leaderState({ currentTerm: 5 }),
        reply: acknowledgement,
        leaves: { role: 'leader', currentTerm: 5, matchIndex: { S2: 0, S3: 26 } },
        because:
          "This server sent the request in term 3, and now leads term 5. The peer's log may have changed since " +
          'then, so ignore the reply.',
      }),
      replyRow({
        name: 'the peer is in the current term and rejects a request from an earlier term',
        leader: leaderState({ currentTerm: 5 }),
        reply: { term: 5 },
        leaves: { role: 'leader', currentTerm: 5, matchIndex: { S2: 0, S3: 26 } },
        because: 'The leader must ignore this reply: the peer was in term 5, and so rejected the request from term 3.',
      }),
      replyRow({
        name: 'the reply arrives after the server has stepped down',
        leader: leaderState({ currentTerm: 3, role: 'follower' }),
        reply: acknowledgement,
        leaves: { role: 'follower', currentTerm: 3, matchIndex: { S2: 0, S3: 26 } },
        because: 'Only a leader updates matchIndex.',
      }),
      overtakenReplyRow(acknowledgement),
    ],
  });
});
