// Rows in which a snapshot is sent, installed or acknowledged.

import { allOf, canonicalText, overlapping, plainProblem, raftRules, results, wrong } from '#harness/suite';
import type { Check, Row } from '#harness/suite';
import type { Index, InstallSnapshot, InstallSnapshotReply, RaftState, Term } from '#tasks/task-09-snapshots';
import { buildMessageCalls, callTermAt, compactTwice, entries, followerState } from './calls.ts';
import { history, leaderFields, leaderState, stateAfterApplying } from './calls.ts';
import { last, logEndsAt } from './checks.ts';
import { installReasons } from './transfer-checks.ts';

interface SendCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** The next entry that S2 needs. */
  readonly nextIndex: Index;
  readonly check: Check;
}

/** Builds a row in which the leader has entries 25 and 26 in its log, and all earlier entries in its snapshot. */
export const sendRow = ({ nextIndex, ...row }: SendCase): Row => ({
  ...row,
  state: stateAfterApplying(24, leaderFields),
  calls: [
    ...compactTwice,
    {
      call: 'makeInstallSnapshot',
      with: 'S2',
      sets: { log: entries(25, 26), lastDiscardedIndex: 24, nextIndex: { S2: nextIndex, S3: 25 } },
    },
  ],
});

/**
 * Builds a row in which the peer needs the first retained entry. A solution that retains some applied entries may not
 * know the term of the entry before that one.
 */
export async function firstRetainedEntryRow(): Promise<Row> {
  const state = stateAfterApplying(24, leaderFields);
  const { lastDiscardedIndex } = last(
    await results({ rule: raftRules.sendSnapshot, state, calls: compactTwice }),
  ).state;
  return {
    name: 'the peer needs the first entry that remains after compact',
    state,
    calls: [
      ...compactTwice,
      callTermAt(lastDiscardedIndex),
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

interface InstallCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** The state of the receiver. The snapshot covers 24 entries. */
  readonly receiverState: Partial<RaftState>;
  /** Calls made on the receiver before the snapshot arrives. */
  readonly callsBefore?: Row['calls'];
  /** The term of the message. Defaults to 3. */
  readonly term?: Term;
  /** The expected term of the reply. Defaults to `term`. */
  readonly replyTerm?: Term;
  /** Checks role, term and vote. Unlike `checks`, it also runs if the message is only the first of several chunks. */
  readonly roleCheck?: Check;
  readonly checks: readonly Check[];
}

/**
 * Builds a row in which a server receives a snapshot. Only the solution knows its snapshot format, so S1 first builds
 * the message as leader. S1 then switches to `receiverState` and receives its own message.
 */
export function installRow({
  receiverState,
  callsBefore,
  term = 3,
  replyTerm = term,
  roleCheck,
  checks,
  ...row
}: InstallCase): Row {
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
  return { ...row, state: stateAfterApplying(24, leaderFields), calls, check, reasons: installReasons };
}

/** The leader's next entries continue the log from wherever it ends when the solution first waits. */
export async function extendedDuringInstallRow(): Promise<Row> {
  const state = stateAfterApplying(24, leaderFields);
  const sets = followerState(stateAfterApplying(2, { length: 23 }));
  const install = { call: 'onInstallSnapshot', resultOf: 2, with: { term: 4, leaderId: 'S2' }, sets };
  const calls: Row['calls'] = [...buildMessageCalls, overlapping(install)];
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

/**
 * Returns a follower's acknowledgement of the snapshot. It has only the term until step 6 is written. After that, it
 * also has any fields that the solution adds, such as `nextOffset`.
 */
export async function buildAcknowledgement(): Promise<InstallSnapshotReply> {
  const outcomes = await results({
    rule: raftRules.snapshotReply,
    state: stateAfterApplying(24, leaderFields),
    calls: [
      ...buildMessageCalls,
      { call: 'onInstallSnapshot', resultOf: 2, sets: { ...stateAfterApplying(0), role: 'follower' } },
    ],
  }).catch(() => []);
  return { ...(outcomes.at(-1)?.result as object | undefined), term: 3 };
}

/** Leaves the write that the row's last call starts unfinished. */
export const duringLastWrite = (row: Row): Row => ({
  ...row,
  calls: row.calls.map((call, i) =>
    i === row.calls.length - 1 ? { ...call, mayWait: true, defersWrites: true } : call,
  ),
});

interface ReplyCase extends Pick<Row, 'name' | 'leaves' | 'check' | 'because'> {
  readonly leader: Partial<RaftState>;
  readonly reply: InstallSnapshotReply;
}

/**
 * S1 builds an InstallSnapshot up to entry 24, and then receives `reply` in the state `leader`. The solution creates
 * the request and snapshots because it may read their data.
 */
export const replyRow = ({ leader, reply, ...row }: ReplyCase): Row => ({
  ...row,
  state: stateAfterApplying(24, leaderFields),
  calls: [
    ...buildMessageCalls,
    { call: 'compact', sets: leader },
    { call: 'compact' },
    { call: 'onInstallSnapshotReply', with: { from: 'S2', reply }, resultOf: { request: 2 } },
  ],
});

/** Another handler raises matchIndex while any write that the reply starts is unfinished. */
export function overtakenReplyRow(reply: InstallSnapshotReply): Row {
  const row = duringLastWrite(
    replyRow({
      name: 'the reply arrives; before any write for it has finished, the peer acknowledges entry 26',
      leader: leaderState(),
      reply,
      leaves: { matchIndex: { S2: 26, S3: 26 } },
      because: 'matchIndex never decreases. Other handlers run during an await, so read and change it together.',
    }),
  );
  const sets = { matchIndex: { S2: 26, S3: 26 }, nextIndex: { S2: 27, S3: 27 } };
  return { ...row, calls: [...row.calls, { call: 'compact', sets, mayWait: true }] };
}
