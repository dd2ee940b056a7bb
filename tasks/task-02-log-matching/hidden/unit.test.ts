// Calls onAppendEntries directly, on the server S2. It must reject a stale term, accept a message only if the logs
// match at prevLogIndex, and delete entries only from a conflict on. It may commit only what the message verifies, and
// must persist its changes before it replies (Raft Fig. 2, §5.3).

import { figure7, logOf, raftRules, table, test } from '#harness/suite';
import type { LogEntry, Term } from '#tasks/task-02-log-matching';
import { appendFromLog, figure7Leader } from './calls.ts';
import { aboutLog, commitRow, deposedLeader, entryRows, firstEntryRow, hasKnownEntries } from './rows.ts';
import { heartbeatRows, hintRow, mismatchRows, onlyReply, receiverRow } from './rows.ts';
import { reelectedLeader, withoutSuccess, writeRow } from './rows.ts';

test('rejects stale leaders and follows the current leader', () =>
  table({
    rule: raftRules.currentLeader,
    rows: [
      receiverRow({
        name: 'a follower in term 5 hears from the leader of term 4',
        state: { currentTerm: 5, votedFor: 'S3', log: logOf(1, 2), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1, leaderCommit: 2 }),
        success: false,
        term: 5,
        leaves: { currentTerm: 5, votedFor: 'S3', log: logOf(1, 2), commitIndex: 1 },
        because: 'Reject a message from the stale term 4: reply with the current term and change nothing.',
      }),
      receiverRow({
        name: 'a follower in term 5 gets an AppendEntries from term 4 that would overwrite entry 2',
        state: { currentTerm: 5, log: logOf(1, 5), commitIndex: 2 },
        message: appendFromLog(logOf(1, 4), { term: 4, prevLogIndex: 1, count: 1, leaderCommit: 1 }),
        success: false,
        term: 5,
        leaves: { log: logOf(1, 5), commitIndex: 2 },
        because: 'Entry 2 of term 5 may be committed, so a stale leader must not replace it.',
      }),
      receiverRow({
        name: 'a candidate in term 10 hears from the leader of term 9',
        state: { currentTerm: 10, role: 'candidate', votedFor: 'S2', log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 9, prevLogIndex: 1 }),
        success: false,
        term: 10,
        leaves: { role: 'candidate', currentTerm: 10, votedFor: 'S2' },
        because: "A candidate steps down only if the leader's term is equal to or higher than the candidate's term.",
      }),
      receiverRow({
        name: 'a candidate hears from the leader of its own term',
        tags: ['candidate-same-term'],
        state: { currentTerm: 4, role: 'candidate', votedFor: 'S2', log: logOf(1, 2) },
        message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 2 }),
        success: true,
        leaves: { role: 'follower', currentTerm: 4, votedFor: 'S2' },
        explains: ['state'],
        because:
          'Another server won term 4, so the candidate becomes a follower. It must keep votedFor, or it could vote twice in that term.',
      }),
      receiverRow({
        name: 'a follower in term 9 hears from the leader of term 10',
        state: { currentTerm: 9, votedFor: 'S4', log: logOf(1, 2) },
        message: appendFromLog(logOf(1, 2), { term: 10, prevLogIndex: 2 }),
        success: true,
        leaves: { currentTerm: 10, votedFor: null, role: 'follower' },
        explains: ['state', 'term'],
        because: 'This server adopts the higher term, and has not voted in it yet.',
      }),
      // A server must follow the current leader even if their logs do not match.
      ...mismatchRows.map(withoutSuccess),
      receiverRow({
        ...deposedLeader,
        leaves: { role: 'follower', currentTerm: 4, votedFor: null },
        because: 'The old leader must follow the new one.',
        explains: ['state'],
      }),
      receiverRow({
        name: 'a follower voted for S1 in term 2, and hears from S1 in term 3',
        state: { currentTerm: 2, votedFor: 'S1', log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 3, prevLogIndex: 1 }),
        success: true,
        leaves: { currentTerm: 3, votedFor: null },
        explains: ['votedFor'],
        because: 'A vote belongs to one term, and this server has not voted in term 3.',
      }),
      receiverRow({
        name: 'a follower voted for S3 in term 2, and hears from S1 in the same term',
        tags: ['follower-same-term'],
        state: { currentTerm: 2, votedFor: 'S3', log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 2, prevLogIndex: 1 }),
        success: true,
        leaves: { votedFor: 'S3' },
        explains: ['votedFor'],
        because: 'This server must keep votedFor, or it could vote twice in term 2.',
      }),
    ],
  }));

test('rejects entries unless prevLogIndex and prevLogTerm match its log', () =>
  table({
    rule: raftRules.consistencyCheck,
    // Every follower of Fig. 7 gets entries at every prevLogIndex. Later tests check the logs of the same rows.
    rows: [firstEntryRow, ...entryRows].map(onlyReply),
  }));

test('runs the consistency check on heartbeats too', () =>
  table({
    rule: raftRules.consistencyCheck,
    rows: [
      // Every follower of Fig. 7 gets a heartbeat at every prevLogIndex.
      ...heartbeatRows.map(onlyReply),
      // The check also applies to a heartbeat that changes the server's term or role.
      ...mismatchRows.map(onlyReply),
      // Hints are optional, but a wrong one can stall the leader.
      hintRow(logOf(1), 2),
      hintRow(logOf(1, 2, 2, 2), 2),
      hintRow(logOf(1, 2, 2, 2), 4),
    ],
  }));

test('deletes entries only from the first conflict on', () => {
  // The log after a client retried with the next leader: the same commands in a different term.
  const retriedLog = logOf(1, 2, 2).map((entry, i): LogEntry => (i === 0 ? entry : { ...entry, term: 3 }));
  return table({
    rule: raftRules.conflicts,
    rows: [
      receiverRow({
        name: 'the log has entries 1 to 3; a late message carries only entry 1',
        tags: ['shorter-message'],
        state: { currentTerm: 1, log: logOf(1, 1, 1) },
        message: appendFromLog(logOf(1), { term: 1, prevLogIndex: 0, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 1, 1) },
        because:
          'The log already has entry 1, and the message does not conflict with entries 2 and 3. Keep entries 2 and 3, because the leader may have counted them as replicated.',
      }),
      receiverRow({
        name: 'the log has entries 1 to 4; a late message carries only entry 2',
        tags: ['shorter-message'],
        state: { currentTerm: 2, log: logOf(1, 2, 2, 2) },
        message: appendFromLog(logOf(1, 2), { term: 2, prevLogIndex: 1, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 2, 2, 2) },
        because:
          'An older message can be shorter. The follower must keep entries 3 and 4, because it may already have confirmed them to the leader.',
      }),
      receiverRow({
        name: 'the log has entries 1 to 4; a late heartbeat has prevLogIndex 1',
        tags: ['shorter-message'],
        state: { currentTerm: 2, log: logOf(1, 2, 2, 2) },
        message: appendFromLog(logOf(1), { term: 2, prevLogIndex: 1 }),
        success: true,
        leaves: { log: logOf(1, 2, 2, 2) },
        because: "This heartbeat has no entries, so it can't cause a conflict or truncate the log.",
      }),
      receiverRow({
        name: 'the same message arrives twice',
        state: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 2, 2) },
        because: "The log already has all of the message's entries: reply with success and change nothing.",
      }),
      receiverRow({
        name: "the log already has half of the message's entries",
        state: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 2, 2, 2, 2), { term: 2, prevLogIndex: 1, count: 4 }),
        success: true,
        leaves: { log: logOf(1, 2, 2, 2, 2) },
        because: 'Keep entries 2 and 3, and append only the new entries 4 and 5.',
      }),
      receiverRow({
        name: 'a new leader resends an entry from the middle of the log',
        tags: ['shorter-message'],
        state: { currentTerm: 3, log: logOf(1, 1, 1, 2, 2) },
        message: appendFromLog(logOf(1, 1, 1), { term: 4, prevLogIndex: 1, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 1, 1, 2, 2) },
        because: 'Entry 2 is the same in both logs. The message says nothing about entries 3 to 5, so keep them.',
      }),
      receiverRow({
        name: 'the conflict is not at the first entry of the message',
        state: { currentTerm: 2, log: logOf(1, 1, 2, 2, 2) },
        message: appendFromLog(logOf(1, 1, 3, 3), { term: 3, prevLogIndex: 1, count: 3 }),
        success: true,
        leaves: { log: logOf(1, 1, 3, 3) },
        because: 'Entry 2 matches and stays. Entry 3 is the first conflict, so replace everything from entry 3 on.',
      }),
      receiverRow({
        name: "the leader's entry has a lower term than the entry that it replaces",
        state: { currentTerm: 4, log: logOf(1, 3, 3) },
        message: appendFromLog(logOf(1, 2), { term: 4, prevLogIndex: 1, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 2) },
        because:
          'Any difference in term is a conflict. An entry of term 2 may replace an entry of term 3 (Raft Fig. 8).',
      }),
      receiverRow({
        name: "a conflicting entry has the same command as the leader's entry",
        state: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(retriedLog, { term: 3, prevLogIndex: 1, count: 1 }),
        success: true,
        leaves: { log: retriedLog.slice(0, 2) },
        because:
          "Entry 2 has term 2 in the follower's log and term 3 in the leader's log. Different terms are a conflict, even if the commands are equal.",
      }),
      receiverRow({
        name: "two conflicting entries have the same commands as the leader's entries",
        state: { currentTerm: 3, log: logOf(1, 2, 2) },
        message: appendFromLog(retriedLog, { term: 3, prevLogIndex: 0, count: 3 }),
        success: true,
        leaves: { log: retriedLog },
        because:
          "Entries 2 and 3 have term 2 in the follower's log and term 3 in the leader's log. Replace both entries, even though the commands are equal.",
      }),
      // The messages of Fig. 7 that repeat entries which the follower already has.
      ...entryRows
        .filter(hasKnownEntries)
        .map(
          aboutLog(
            "Keep the entries that match. From the first conflicting or missing entry on, store the message's entries.",
          ),
        ),
    ],
  });
});

test('stores the entries of an accepted message', () => {
  const longLog = logOf(...Array<Term>(100).fill(1));
  return table({
    rule: raftRules.storing,
    rows: [
      { ...firstEntryRow, because: 'A follower must store the entries of a message that it accepts.' },
      receiverRow({
        ...deposedLeader,
        leaves: { log: logOf(1, 2) },
        because: 'The old leader must replace its own conflicting entry.',
        explains: ['state'],
      }),
      receiverRow({
        name: 'log (f) of Raft Fig. 7; the message carries only entries 4 and 5',
        state: { currentTerm: 7, log: [...figure7.f] },
        message: appendFromLog(figure7.leader, { term: 8, prevLogIndex: 3, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 1, 1, 4, 4) },
        because: 'Entry 4 conflicts, so delete entries 4 to 11: the conflicting entry and all later entries.',
      }),
      receiverRow({
        name: 'log (e) of Raft Fig. 7; the message carries only entries 6 and 7',
        state: { currentTerm: 7, log: [...figure7.e] },
        message: appendFromLog(figure7.leader, { term: 8, prevLogIndex: 5, count: 2 }),
        success: true,
        leaves: { log: logOf(1, 1, 1, 4, 4, 5, 5) },
        because: "Entries 6 and 7 have term 4, so the leader's entries with term 5 must replace them.",
      }),
      receiverRow({
        name: 'log (d) of Raft Fig. 7; the message carries entry 11 of term 8',
        state: { currentTerm: 7, log: [...figure7.d] },
        message: appendFromLog(figure7Leader, { term: 8, prevLogIndex: 10, count: 1 }),
        success: true,
        leaves: { log: [...figure7Leader] },
        because:
          'Entry 11 conflicts, so delete entries 11 and 12. No valid log has an entry of term 7 after one of term 8.',
      }),
      receiverRow({
        name: 'the conflict is at entry 1',
        state: { currentTerm: 2, log: logOf(2, 2, 2) },
        message: appendFromLog(logOf(3), { term: 3, prevLogIndex: 0, count: 1 }),
        success: true,
        leaves: { log: logOf(3) },
        because: "No entry matches the leader's, so the whole log is replaced.",
      }),
      receiverRow({
        name: 'only the last entry conflicts',
        state: { currentTerm: 3, log: logOf(1, 2, 3) },
        message: appendFromLog(logOf(1, 2, 4), { term: 4, prevLogIndex: 2, count: 1 }),
        success: true,
        leaves: { log: logOf(1, 2, 4) },
        because: "The leader's entry 3 (term 4) must replace the follower's entry 3 (term 3).",
      }),
      // The remaining messages and the heartbeats of the consistency check, this time with the log checked too.
      ...entryRows
        .filter((example) => !hasKnownEntries(example))
        .map(aboutLog('Only an accepted message stores its entries. They replace everything after prevLogIndex.')),
      ...heartbeatRows.map(aboutLog('An empty heartbeat must not add or delete any entries after prevLogIndex.')),
      receiverRow({
        name: 'a message carries 100 entries',
        state: { currentTerm: 1 },
        message: appendFromLog(longLog, { term: 1, prevLogIndex: 0, count: longLog.length }),
        success: true,
        leaves: { log: longLog },
        shown: ['S2 has an empty log', 'onAppendEntries(a message with entries 1 to 100)'],
        because: "A success confirms all of the message's entries, so the log must hold all of them.",
      }),
    ],
  });
});

test('never raises commitIndex past the last entry that a message verifies', () =>
  table({
    rule: raftRules.followerCommit,
    rows: [
      commitRow({
        name: 'the log has three entries, and a heartbeat verifies only entry 1',
        tags: ['commit-beyond-verified'],
        state: { currentTerm: 1, log: logOf(1, 1, 1) },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, leaderCommit: 3 }),
        commitIndex: 1,
        because:
          "The leader has committed three entries, but only entry 1 of this log is known to match the leader's log.",
      }),
      commitRow({
        name: 'the log has three entries, and a message verifies only entries 1 and 2',
        tags: ['commit-beyond-verified'],
        state: { currentTerm: 2, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 2, 3), { term: 3, prevLogIndex: 1, count: 1, leaderCommit: 3 }),
        commitIndex: 2,
        because:
          "The message verifies the log only up to entry 2. Entry 3 may differ from the leader's, so it can't be committed.",
      }),
      commitRow({
        name: 'a heartbeat with prevLogIndex 0',
        tags: ['commit-beyond-verified'],
        state: { currentTerm: 1, log: logOf(1, 1, 1) },
        message: appendFromLog(logOf(2, 2, 2), { term: 2, prevLogIndex: 0, leaderCommit: 3 }),
        commitIndex: 0,
        because: 'A heartbeat with prevLogIndex 0 verifies no entry, so commitIndex must stay 0.',
      }),
      commitRow({
        name: 'the leader has committed less than the message verifies',
        tags: ['commit-within-verified'],
        state: { currentTerm: 1, log: logOf(1, 1, 1) },
        message: appendFromLog(logOf(1, 1, 1), { term: 1, prevLogIndex: 3, leaderCommit: 2 }),
        commitIndex: 2,
        because: "Entry 3 matches the leader's log, but leaderCommit is only 2.",
      }),
      commitRow({
        name: 'the leader has committed more than the message verifies',
        tags: ['commit-beyond-verified'],
        state: { currentTerm: 1, log: logOf(1, 1, 1) },
        message: appendFromLog(logOf(1, 1, 1, 1, 1), { term: 1, prevLogIndex: 3, leaderCommit: 5 }),
        commitIndex: 3,
        because: 'The message verifies the log only up to entry 3, so commitIndex must stop there.',
      }),
      commitRow({
        name: 'new entries arrive, and leaderCommit already covers them',
        state: { currentTerm: 2, log: logOf(1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 3 }),
        commitIndex: 3,
        because:
          'The message carries both entries, so they are verified, and leaderCommit says that they are committed.',
      }),
      commitRow({
        name: 'new entries arrive, and leaderCommit does not cover them yet',
        tags: ['commit-within-verified'],
        state: { currentTerm: 2, log: logOf(1) },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 1 }),
        commitIndex: 1,
        because: 'The follower must accept the entries. leaderCommit is 1, so commitIndex must become 1.',
      }),
      commitRow({
        name: 'commitIndex is 2; a heartbeat has prevLogIndex 1 and leaderCommit 3',
        tags: ['commit-beyond-verified'],
        state: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 2 },
        message: appendFromLog(logOf(1, 1, 1), { term: 1, prevLogIndex: 1, leaderCommit: 3 }),
        commitIndex: 2,
        because:
          "The message verifies only entry 1, and commitIndex never decreases. The wording of rule 5 in the Raft paper's Figure 2 is not enough here: taken literally, it lowers commitIndex to 1.",
      }),
      commitRow({
        name: 'a heartbeat reaches an empty log',
        state: { currentTerm: 1 },
        message: appendFromLog([], { term: 1, prevLogIndex: 0 }),
        commitIndex: 0,
        because: 'An empty log has no entry to commit.',
      }),
      commitRow({
        name: "a new leader sends a leaderCommit below the follower's commitIndex",
        state: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 2 },
        message: appendFromLog(logOf(1, 1, 1), { term: 2, prevLogIndex: 3, leaderCommit: 0 }),
        commitIndex: 2,
        because: 'A new leader may know of fewer commits than its followers do. commitIndex never decreases.',
      }),
      receiverRow({
        ...reelectedLeader,
        name: 'S1 sent entries with terms [1 2 2] in term 2; its heartbeat in term 4 verifies only entry 1',
        tags: ['same-leader-again'],
        message: appendFromLog(logOf(1, 3, 3), { term: 4, prevLogIndex: 1, leaderCommit: 3 }),
        success: true,
        leaves: { commitIndex: 1 },
        because:
          "The heartbeat verifies only entry 1, so commitIndex must become 1. Another leader may have replaced S1's entries 2 and 3 since term 2.",
      }),
      commitRow({
        name: 'a message with leaderCommit 3 does not match the log',
        state: { currentTerm: 1, log: logOf(1, 1, 1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 3, leaderCommit: 3 }),
        success: false,
        commitIndex: 1,
        because:
          'The follower must reject this message. A rejected message verifies nothing, so commitIndex must stay 1.',
      }),
      commitRow({
        name: 'one message brings a new term, replaces two entries and commits them',
        state: { currentTerm: 1, log: logOf(1, 1, 1, 1), commitIndex: 1 },
        message: appendFromLog(logOf(1, 2, 2), { term: 2, prevLogIndex: 1, count: 2, leaderCommit: 3 }),
        commitIndex: 3,
        because:
          'The message verifies the entries that it carries, also if they replace others. So both are committed.',
      }),
    ],
  }));

test('persists its state before it replies', () =>
  table({
    rule: raftRules.beforeResponding,
    rows: [
      writeRow({
        name: 'a new entry',
        state: { currentTerm: 2, log: logOf(1) },
        message: appendFromLog(logOf(1, 2), { term: 2, prevLogIndex: 1, count: 1 }),
        because: "The leader will count this server's copy of entry 2, so the entry must survive a crash.",
      }),
      writeRow({
        name: 'an entry that replaces another',
        state: { currentTerm: 3, log: logOf(1, 2, 2) },
        message: appendFromLog(logOf(1, 3), { term: 3, prevLogIndex: 1, count: 1 }),
        because: 'The leader will count the new entry 2 as replicated, so a crash must not bring the old entry back.',
      }),
      writeRow({
        name: 'a heartbeat with a higher term',
        tags: ['term-change-only'],
        state: { currentTerm: 2, log: logOf(1) },
        message: appendFromLog(logOf(1), { term: 3, prevLogIndex: 1 }),
        because:
          'currentTerm is persistent. A server that forgot term 3 might follow or elect a leader of term 2 again.',
      }),
      writeRow({
        name: 'a rejection in a higher term',
        tags: ['term-change-only'],
        state: { currentTerm: 2, log: logOf(1) },
        message: appendFromLog(logOf(1, 2, 2), { term: 3, prevLogIndex: 3 }),
        success: false,
        because: 'The follower must reject the message, but adopt the higher term and persist it before replying.',
      }),
    ],
  }));
