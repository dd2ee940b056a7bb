import { andThen, type Eventually } from '../../harness/node/eventually.ts';
import type { Context, NodeId } from '../../harness/node/node.ts';
import { withOverrides } from '../../harness/node/context-overrides.ts';
import type { RaftMessage } from './messages.ts';
import type { LeaderPart } from './parts.ts';
import type { Index, RaftState } from './state.ts';

/**
 * Wraps task 1's leader module to drop the messages that it sends. From task 6 on, only task 6's replication module
 * decides when to send.
 */
export function muteLeader(leader: LeaderPart): LeaderPart {
  return {
    becomeLeader: (state, ctx) => leader.becomeLeader(state, ctx),
    makeAppendEntries: (state, peer, ctx) => leader.makeAppendEntries(state, peer, ctx),
    onClientCommand: (state, message, ctx) => {
      // Always wait for the write: a solution to task 1 may do so, and every solution to task 6 must tolerate that.
      let written: Promise<void> | undefined;
      const persist = (): Promise<void> => (written = ctx.persist());
      return andThen(
        runWithoutSending(state, (send) =>
          leader.onClientCommand(state, message, withOverrides(ctx, { send, persist })),
        ),
        () => written,
      );
    },
    onAppendEntriesReply: (state, answer, ctx) =>
      runWithoutSending(state, (send) => leader.onAppendEntriesReply(state, answer, withOverrides(ctx, { send }))),
  };
}

interface DroppedAppend {
  readonly peer: NodeId;
  readonly from: Index;
}

/**
 * Runs a handler with its sends dropped, then rewinds nextIndex to the first unsent entry. A handler may advance
 * nextIndex optimistically; without the rewind, its retry after a rejection would be lost and the peer would never
 * catch up. If nextIndex was lower before the call, that value wins, because an earlier dropped retry may still be
 * unsent.
 */
function runWithoutSending(state: RaftState, handler: (send: Context['send']) => Eventually<void>): Eventually<void> {
  const term = state.currentTerm;
  const before = { ...state.nextIndex };
  const dropped: DroppedAppend[] = [];
  const rewindNextIndex = (): void => {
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
  rewindNextIndex();
  return andThen(done, rewindNextIndex);
}
