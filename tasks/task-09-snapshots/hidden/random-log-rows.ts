// Random rows about one server: its log, trimming and compaction.

import { allOf, describeDifferences, drawCluster, drawList, isEqual, wrong } from '#harness/suite';
import type { Call, Check, Random, Row } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, NodeId, RaftState } from '#tasks/task-09-snapshots';
import { followerState, RETAINED_MAX, type History } from './calls.ts';
import { appliedUpTo, commitIndexIs, compactionReasons, hasBoundedLog } from './checks.ts';
import { hasValidSnapshot, last, logEndsAt, restoreReasons, trimsTo } from './checks.ts';
import { appliedState, drawHistory, drawNear, storedState } from './random-calls.ts';

/** Requires the call at `callIndex` to return `expected`. */
const returnsAt =
  (callIndex: number, description: string, expected: unknown): Check =>
  (outcomes) =>
    isEqual(outcomes[callIndex]?.result, expected)
      ? undefined
      : {
          kind: 'accessor-result',
          message: `${description}: ${describeDifferences('result', outcomes[callIndex]?.result, expected)}`,
          callNumber: callIndex + 1,
          wrong: wrong.result(),
        };

/**
 * Builds a row that appends to and truncates a log, and compares the results of the log's accessors with a plain array.
 */
export function drawAccessorsRow(random: Random): Row {
  const history = drawHistory(random);
  const { base } = history;
  let log = history.entries(base + 1, base + random.pick([0, 1, 3, 12, 130]));
  const state = { ...storedState(history, base + log.length), commitIndex: base, lastApplied: base };
  const calls: Call[] = [];
  const checks: Check[] = [];
  const expectResult = (call: string, args: readonly Index[], expected: unknown): void => {
    checks.push(returnsAt(calls.length, `${call}(${args.join()})`, expected));
    calls.push({ call, args });
  };
  for (let round = 0; round === 0 || random.chance(0.6); round++) {
    if (log.length > 0 && random.chance(0.4)) {
      log = log.slice(0, random.pick([0, log.length - 1, log.length >> 1]));
      calls.push({ call: 'log.truncateFrom', args: [base + log.length + 1] });
    }
    if (random.chance(0.5)) {
      const currentTerm = history.currentTerm + round;
      const added = drawList(random, 3, (): LogEntry => ({ term: currentTerm, command: { op: 'get', key: 'x' } }));
      log = [...log, ...added];
      calls.push({ call: 'log.append', args: added, sets: { currentTerm } });
    }
    const index = drawNear(random, random.pick([base, base + log.length]), 1);
    expectResult('log.lastIndex', [], base + log.length);
    expectResult('log.termAt', [index], index === base ? history.termOf(base) : log[index - base - 1]?.term);
    expectResult('log.entriesFrom', [index], index <= base ? [] : log.slice(index - base - 1));
  }
  return {
    name: `a series of reads and changes on a log with ${base} discarded entries`,
    tags: base === 0 ? ['uncompacted'] : [],
    state,
    calls,
    leaves: { log, lastDiscardedIndex: base },
    check: allOf(...checks),
    because:
      'state.log[0] is the entry after lastDiscardedIndex. The server keeps only the term of the last discarded entry, not the terms of earlier entries.',
    reasons: {
      state:
        'append and truncateFrom change only the end of the log. truncateFrom takes a log index, not a position in state.log.',
    },
  };
}

/** Builds a row in which an AppendEntries starts and ends near the last discarded entry. */
export function drawTrimRow(random: Random): Row {
  const history = drawHistory(random);
  const { base, currentTerm } = history;
  const prevLogIndex = drawNear(random, base, 0);
  const end = drawNear(random, base, prevLogIndex);
  const message: AppendEntries = {
    type: 'AppendEntries',
    term: currentTerm + random.between(0, 1),
    leaderId: 'S2',
    prevLogIndex,
    prevLogTerm: history.termOf(prevLogIndex),
    entries: history.entries(prevLogIndex + 1, end),
    leaderCommit: drawNear(random, end, base),
  };
  // The follower's own entries are uncommitted and may conflict with the leader's, so none of them may be trimmed.
  const log = drawList(random, 6, (): LogEntry => ({ term: history.termOf(base + 1) - 1, command: { op: 'noop' } }));
  const hasConflict = history.termOf(base + 1) > Math.max(1, history.termOf(base));
  return {
    name: `AppendEntries with prevLogIndex ${prevLogIndex} reaches a log with ${base} discarded entries`,
    state: {
      ...storedState(history, base + log.length),
      ...(hasConflict && { log }),
      currentTerm: currentTerm + random.between(0, 1),
      commitIndex: base,
      lastApplied: base,
    },
    calls: [{ call: 'trim', with: message }],
    returns: prevLogIndex >= base ? message : { leaderId: 'S2', ...(hasConflict && { prevLogIndex: base }) },
    check: trimsTo(history, message, Math.max(base, prevLogIndex)),
    because: 'trim removes only the entries that this server has discarded. The rest of the message stays unchanged.',
  };
}

/** Requires a restart to restore the state at the snapshot's last index. The solution chooses that index. */
const restoresSnapshot =
  (history: History): Check =>
  (outcomes) => {
    const index = last(outcomes).state.snapshot?.lastIncludedIndex ?? 0;
    return allOf(appliedUpTo(history, index), commitIndexIs(index))(outcomes);
  };

function drawRole(random: Random, peers: readonly NodeId[], lastIndex: Index): Partial<RaftState> {
  const role = peers.length === 0 ? 'leader' : random.pick(['follower', 'leader', 'candidate'] as const);
  if (role !== 'leader') return { role };
  // A minority of the servers has confirmed nothing.
  const matchIndex = Object.fromEntries(peers.map((peer, i) => [peer, i < peers.length >> 1 ? 0 : lastIndex]));
  return { role, matchIndex, nextIndex: Object.fromEntries(peers.map((peer) => [peer, (matchIndex[peer] ?? 0) + 1])) };
}

/**
 * Builds two rows. In both, a server applies entries in batches of random size and compacts after each batch. In the
 * second row, it then restarts.
 */
export function drawCompactionRows(random: Random): readonly Row[] {
  const history = drawHistory(random);
  const { servers, self, peers } = drawCluster(random);
  const applied = history.base + RETAINED_MAX + random.between(1, random.pick([5, 30, 120]));
  const lastIndex = applied + random.pick([0, 1, 30]);
  const lag = random.pick([0, 1, 30]);
  const compactionPoints = [...drawList(random, 4, () => random.between(history.base, applied)), applied].toSorted(
    (a, b) => a - b,
  );
  const isCompacted =
    (index: Index, i: number): Check =>
    (outcomes) => {
      const call = 2 * i + 2;
      const problem = allOf(
        hasBoundedLog,
        hasValidSnapshot(history),
        logEndsAt(history, lastIndex),
        appliedUpTo(history, index),
      )(outcomes.slice(0, call));
      return typeof problem === 'object' && problem.wrong ? { ...problem, wrong: { ...problem.wrong, call } } : problem;
    };
  const compactRow: Row = {
    name: `${self}, one of ${servers.length} servers, compacts its log at lastApplied ${compactionPoints.join(', ')}`,
    servers,
    self,
    state: { ...storedState(history, lastIndex), ...drawRole(random, peers, lastIndex) },
    calls: compactionPoints.flatMap((index, i) => [
      { call: 'compact', atMs: 1000 * i, sets: appliedState(history, index, Math.min(lastIndex, index + lag)) },
      { call: 'compact', atMs: 1000 * i },
    ]),
    check: allOf(...compactionPoints.map(isCompacted)),
    because: `In any role, at most ${RETAINED_MAX} applied entries may stay in the log. A snapshot must replace the older entries.`,
    reasons: compactionReasons,
  };
  const restartRow: Row = {
    ...compactRow,
    name: `${compactRow.name}, and restarts`,
    calls: [...compactRow.calls, { call: 'restore', sets: followerState(appliedState(history, 0)) }],
    check: allOf(restoresSnapshot(history), logEndsAt(history, lastIndex)),
    because:
      'Restoring the snapshot must bring back the state machine and the sessions. Both can contain any plain data.',
    reasons: restoreReasons,
  };
  return [compactRow, restartRow];
}
