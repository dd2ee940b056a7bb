import { describe, expect, test } from 'vitest';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import { resolveRaftParts } from './assemble.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import type { FollowerPart, RaftContext, RaftParts, SnapshotPart } from './parts.ts';
import type { LogEntry, RaftState } from './state.ts';

// Task 2 allows a follower to await before its consistency check. Task 9 trims the message before that wait, and may
// compact the log during it.

const entry = (term: number): LogEntry => ({ term, command: { op: 'noop' } });

type TermAt = (state: RaftState, index: number, ctx: RaftContext) => number | undefined;

const termLookups = {
  'the array': (state, index) => (index === 0 ? 0 : state.log[index - 1]?.term),
  termAt: (state, index, ctx) => ctx.log.termAt(state, index),
  entriesFrom: (state, index, ctx) => (index === 0 ? 0 : ctx.log.entriesFrom(state, index)[0]?.term),
} satisfies Record<string, TermAt>;

function handleAppend(
  termAt: TermAt,
  state: RaftState,
  { term, prevLogIndex, prevLogTerm, entries }: AppendEntries,
  ctx: RaftContext,
): AppendEntriesReply {
  if (termAt(state, prevLogIndex, ctx) !== prevLogTerm) return { term, success: false };
  for (const [i, incoming] of entries.entries()) {
    if (termAt(state, prevLogIndex + 1 + i, ctx) === incoming.term) continue;
    ctx.log.truncateFrom(state, prevLogIndex + 1 + i);
    ctx.log.append(state, incoming);
  }
  return { term, success: true };
}

const replyStyles: Record<string, (termAt: TermAt) => FollowerPart['onAppendEntries']> = {
  returning: (termAt) => (state, message, ctx) => ctx.after(1).then(() => handleAppend(termAt, state, message, ctx)),
  'ctx.reply': (termAt) => (state, message, ctx) =>
    void ctx.after(1).then(() => ctx.reply(handleAppend(termAt, state, message, ctx))),
};

/**
 * Simulates a design that knows no term for any discarded entry, which is valid if it discards less than its snapshot
 * covers.
 */
const reference = allReferenceParts.snapshots as SnapshotPart;
const snapshots: SnapshotPart = {
  ...reference,
  log: {
    ...reference.log,
    termAt: (state, index) => (index === 0 ? 0 : state.log[index - state.lastDiscardedIndex - 1]?.term),
  },
};

/**
 * Delivers a late message ending at entry 6 to a follower whose log has terms 1 1 2 2 2 3 3, and compacts entries 1 to
 * 5 while the follower waits.
 */
function compactWhileWaiting(
  onAppendEntries: FollowerPart['onAppendEntries'],
  prevLogIndex: number,
  { term = 3, isCutBefore = false } = {},
) {
  const { parts, fresh, contextOf } = resolveRaftParts({
    ...allReferenceParts,
    snapshots,
    follower: { onAppendEntries },
  } as RaftParts);
  const leaderLog = [1, 1, 2, 2, 2, 3, 3].map(entry);
  const state = Object.assign(fresh(), { currentTerm: 3, log: [...leaderLog] });
  let wake = () => {};
  let answer = (_reply: unknown) => {};
  const replied = new Promise((resolve) => (answer = resolve));
  const context = () =>
    contextOf(state, {
      persist: () => Promise.resolve(),
      after: () => new Promise<void>((resolve) => (wake = resolve)),
      reply: answer,
      apply: () => {},
    } as never);
  const message = {
    type: 'AppendEntries',
    term,
    leaderId: 'S1',
    prevLogIndex,
    prevLogTerm: leaderLog[prevLogIndex - 1]?.term ?? 0,
    entries: leaderLog.slice(prevLogIndex, 6),
    leaderCommit: 5,
  } as const;
  const compact = () =>
    void parts.snapshots?.compact(Object.assign(state, { commitIndex: 5, lastApplied: 5 }), context());
  if (isCutBefore) compact();
  const returned = parts.follower.onAppendEntries(state, message, context());
  compact();
  expect(state.lastDiscardedIndex).toBe(5);
  return { state, ctx: context(), goOn: () => (wake(), returned ?? replied) };
}

describe.each(Object.entries(replyStyles))('a follower that awaits and replies by %s', (_style, follower) => {
  test.each(
    Object.entries(termLookups).flatMap(([name, termAt]) => [0, 3].map((from) => [name, from, termAt] as const)),
  )('using %s, accepts a message with prevLogIndex %i after compaction', async (_name, from, termAt) => {
    const { state, goOn } = compactWhileWaiting(follower(termAt), from);
    expect(await goOn()).toEqual({ term: 3, success: true });
    expect(state.log.map(({ term }) => term)).toEqual([3, 3]);
  });

  test('forgets the recovered entries after replying', async () => {
    let followerView!: RaftState;
    const { state, ctx, goOn } = compactWhileWaiting(
      follower((view, index) => (followerView = view).log[index - 1]?.term),
      3,
    );
    expect(ctx.log.termAt(state, 4)).toBeUndefined();
    await goOn();
    expect([followerView.log.map(({ term }) => term), ctx.log.termAt(followerView, 4)]).toEqual([
      [0, 0, 0, 0, 0, 3, 3],
      undefined,
    ]);
  });

  test("recovers no entries from a stale leader's message", async () => {
    expect(await compactWhileWaiting(follower(termLookups.termAt), 3, { term: 2 }).goOn()).toMatchObject({
      success: false,
    });
  });

  test('does not compensate for a message that task 9 should have trimmed', async () => {
    expect(await compactWhileWaiting(follower(termLookups.termAt), 3, { isCutBefore: true }).goOn()).toMatchObject({
      success: false,
    });
  });
});
