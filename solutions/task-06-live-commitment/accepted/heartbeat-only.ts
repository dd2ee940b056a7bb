// Another correct design: the leader sends only heartbeats, which carry the new entries and leaderCommit. Each takes up
// to one heartbeat interval longer to arrive, but there are far fewer messages.

import { commitView, nextMessageFor, takeReply } from '#harness';
import type {
  Applied,
  ClientCommand,
  Eventually,
  RaftContext,
  RaftState,
  ReplicationAnswer,
  WholeParts,
} from '#harness';

export function propose(
  state: RaftState,
  message: ClientCommand,
  ctx: RaftContext,
  parts: WholeParts,
): Eventually<void> {
  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
  const { waiting, currentTerm: term } = state;
  if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
  return commandHandled;
}

export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  ctx.peers.forEach((peer) => ctx.send(peer, nextMessageFor(state, peer, ctx, parts)));
}

export function onReplicated(
  state: RaftState,
  answer: ReplicationAnswer,
  ctx: RaftContext,
  parts: WholeParts,
): Eventually<void> {
  const replyHandled = takeReply(state, answer, ctx, parts);
  if (replyHandled instanceof Promise) return replyHandled.then(() => onDurable(state, ctx, parts));
  onDurable(state, ctx, parts);
}

export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role === 'leader') {
    state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
    void parts.channel.onCommitAdvanced(state, ctx, parts);
  }
}

export function onApplied(state: RaftState, applied: Applied, ctx: RaftContext): void {
  const { index, entry, result } = applied;
  const isApplied = (waiter: { readonly index: number }): boolean => waiter.index <= index;
  for (const { term, index: waiterIndex, request } of state.waiting.filter(isApplied)) {
    const isSameEntry = waiterIndex === index && term === entry.term;
    ctx.reply(isSameEntry ? result : { ok: false, error: 'unknown' }, request);
  }
  state.waiting = state.waiting.filter((waiter) => !isApplied(waiter));
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = [];
}
