import { describe, expect, test } from 'vitest';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import { complete } from './assemble.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import type { FollowerPart, RaftContext, RaftParts, SnapshotPart } from './parts.ts';
import type { LogEntry, RaftState } from './state.ts';

// Task 2 accepts a follower that waits before it compares. Task 9 trims its message before the wait, and may cut the log during it.

const entry = (term: number): LogEntry => ({ term, command: { op: 'noop' } });

type TermAt = (state: RaftState, index: number, ctx: RaftContext) => number | undefined;

const looks = {
  'the array': (state, index) => (index === 0 ? 0 : state.log[index - 1]?.term),
  termAt: (state, index, ctx) => ctx.log.termAt(state, index),
  entriesFrom: (state, index, ctx) => (index === 0 ? 0 : ctx.log.entriesFrom(state, index)[0]?.term),
} satisfies Record<string, TermAt>;

function take(
  termAt: TermAt,
  state: RaftState,
  { term, prevLogIndex, prevLogTerm, entries }: AppendEntries,
  ctx: RaftContext,
): AppendEntriesReply {
  if (termAt(state, prevLogIndex, ctx) !== prevLogTerm) return { term, success: false };
  for (const [i, one] of entries.entries()) {
    if (termAt(state, prevLogIndex + 1 + i, ctx) === one.term) continue;
    ctx.log.truncateFrom(state, prevLogIndex + 1 + i);
    ctx.log.append(state, one);
  }
  return { term, success: true };
}

const answers: Record<string, (termAt: TermAt) => FollowerPart['onAppendEntries']> = {
  returning: (termAt) => (state, message, ctx) => ctx.after(1).then(() => take(termAt, state, message, ctx)),
  'ctx.reply': (termAt) => (state, message, ctx) =>
    void ctx.after(1).then(() => ctx.reply(take(termAt, state, message, ctx))),
};

/** Whoever cuts off less than its snapshot includes needn't know the term of any entry that is gone. */
const reference = allReferenceParts.snapshots as SnapshotPart;
const snapshots: SnapshotPart = {
  ...reference,
  log: {
    ...reference.log,
    termAt: (state, index) => (index === 0 ? 0 : state.log[index - state.lastDiscardedIndex - 1]?.term),
  },
};

/** A follower with entries of the terms 1 1 2 2 2 3 3 gets a late message that ends with the sixth. It waits, and meanwhile the first five are cut off. */
function cutWhileWaiting(
  onAppendEntries: FollowerPart['onAppendEntries'],
  prevLogIndex: number,
  { term = 3, isCutBefore = false } = {},
) {
  const { parts, fresh, contextOf } = complete({
    ...allReferenceParts,
    snapshots,
    follower: { onAppendEntries },
  } as RaftParts);
  const leaders = [1, 1, 2, 2, 2, 3, 3].map(entry);
  const state = Object.assign(fresh(), { currentTerm: 3, log: [...leaders] });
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
    prevLogTerm: leaders[prevLogIndex - 1]?.term ?? 0,
    entries: leaders.slice(prevLogIndex, 6),
    leaderCommit: 5,
  } as const;
  const cut = () => void parts.snapshots?.compact(Object.assign(state, { commitIndex: 5, lastApplied: 5 }), context());
  if (isCutBefore) cut();
  const returned = parts.follower.onAppendEntries(state, message, context());
  cut();
  expect(state.lastDiscardedIndex).toBe(5);
  return { state, ctx: context(), goOn: () => (wake(), returned ?? replied) };
}

describe.each(Object.entries(answers))('a follower that waits, and answers by %s', (_how, follower) => {
  test.each(Object.entries(looks).flatMap(([name, termAt]) => [0, 3].map((from) => [name, from, termAt] as const)))(
    'finds by %s that what was cut off meanwhile agrees with its message, which follows entry %i',
    async (_name, from, termAt) => {
      const { state, goOn } = cutWhileWaiting(follower(termAt), from);
      expect(await goOn()).toEqual({ term: 3, success: true });
      expect(state.log.map(({ term }) => term)).toEqual([3, 3]);
    },
  );

  test('knows no more of it afterwards than a copy of the state would', async () => {
    let seen!: RaftState;
    const { state, ctx, goOn } = cutWhileWaiting(
      follower((view, index) => (seen = view).log[index - 1]?.term),
      3,
    );
    expect(ctx.log.termAt(state, 4)).toBeUndefined();
    await goOn();
    expect([seen.log.map(({ term }) => term), ctx.log.termAt(seen, 4)]).toEqual([[0, 0, 0, 0, 0, 3, 3], undefined]);
  });

  test('learns nothing from a leader that has been replaced', async () => {
    expect(await cutWhileWaiting(follower(looks.termAt), 3, { term: 2 }).goOn()).toMatchObject({ success: false });
  });

  test('does not make up for a message that task 9 should have trimmed', async () => {
    expect(await cutWhileWaiting(follower(looks.termAt), 3, { isCutBefore: true }).goOn()).toMatchObject({
      success: false,
    });
  });
});
