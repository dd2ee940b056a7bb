import { andThen, type Eventually } from '../../harness/node/eventually.ts';
import type { Context, NodeId } from '../../harness/node/node.ts';
import { withInstead } from '../../harness/node/with-instead.ts';
import type { RaftMessage } from './messages.ts';
import type { LeaderPart } from './parts.ts';
import type { Index, RaftState } from './state.ts';

/** From task 6 on the live part alone decides what is sent when: what the leader's half sends by itself is dropped. */
export function quietened(leader: LeaderPart): LeaderPart {
  return {
    becomeLeader: (state, ctx) => leader.becomeLeader(state, ctx),
    makeAppendEntries: (state, peer, ctx) => leader.makeAppendEntries(state, peer, ctx),
    onClientCommand: (state, message, ctx) => {
      // A leader's half may wait for its write, so every live part has to bear one that does.
      let written: Promise<void> | undefined;
      const persist = (): Promise<void> => (written = ctx.persist());
      return andThen(
        silently(state, (send) => leader.onClientCommand(state, message, withInstead(ctx, { send, persist }))),
        () => written,
      );
    },
    onAppendEntriesReply: (state, answer, ctx) =>
      silently(state, (send) => leader.onAppendEntriesReply(state, answer, withInstead(ctx, { send }))),
  };
}

interface Dropped {
  readonly peer: NodeId;
  readonly from: Index;
}

/**
 * Runs a handler whose messages go nowhere. It may move nextIndex beyond what it believes to have sent, before or after sending: that is
 * taken back, or its step back after a refusal would be lost with the message, and the peer would never catch up. Nor may such a message
 * take the place of an earlier one that began further back, and that the live part has not yet made up for.
 */
function silently(state: RaftState, handler: (send: Context['send']) => Eventually<void>): Eventually<void> {
  const term = state.currentTerm;
  const before = { ...state.nextIndex };
  const dropped: Dropped[] = [];
  const takeBack = (): void => {
    const unsent = dropped.splice(0);
    if (state.role !== 'leader' || state.currentTerm !== term) return;
    for (const { peer, from } of unsent) {
      const needed = Math.max(Math.min(from, before[peer] ?? from), (state.matchIndex[peer] ?? 0) + 1);
      if ((state.nextIndex[peer] ?? 0) > needed) state.nextIndex[peer] = needed;
    }
  };
  const done = handler((peer, sent) => {
    const message = sent as RaftMessage | undefined;
    if (message?.type === 'AppendEntries') dropped.push({ peer, from: message.prevLogIndex + 1 });
  });
  takeBack();
  return andThen(done, takeBack);
}
