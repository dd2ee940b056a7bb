// Another correct design: the leader sends new entries before its own write, so that all disks write at the same time
// (thesis §10.2.1). It also sends a new commitIndex to the followers at once.

import { commitView, nextMessageFor, takeReply } from '#harness';
import type { Applied, ClientCommand, NodeId, RaftContext, RaftState, ReplicationAnswer, WholeParts } from '#harness';

export function propose(state: RaftState, { command }: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
  ctx.log.append(state, { term: state.currentTerm, command });
  if (ctx.request !== undefined) {
    state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
  }
  replicate(state, ctx, parts);
  void ctx.persist();
}

export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) sendNext(peer, state, ctx, parts);
}

function sendNext(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
}

export async function onReplicated(
  state: RaftState,
  answer: ReplicationAnswer,
  ctx: RaftContext,
  parts: WholeParts,
): Promise<void> {
  await takeReply(state, answer, ctx, parts);
  if (state.role !== 'leader') return;
  const isRejected = 'success' in answer.reply && !answer.reply.success;
  // nextIndex equals the request's prevLogIndex if this reply has just lowered nextIndex.
  const isLatestProbe =
    answer.request.type === 'AppendEntries' && answer.request.prevLogIndex === (state.nextIndex[answer.from] ?? 0);
  if (isRejected && isLatestProbe) sendNext(answer.from, state, ctx, parts);
  advanceCommit(state, ctx, parts);
}

export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  advanceCommit(state, ctx, parts);
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role !== 'leader') return;
  const previousCommitIndex = state.commitIndex;
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.channel.onCommitAdvanced(state, ctx, parts);
  if (state.commitIndex > previousCommitIndex) replicate(state, ctx, parts);
}

export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
  for (const [position, waiter] of [...state.waiting].entries()) {
    if (waiter.index !== index) continue;
    state.waiting.splice(position, 1);
    ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
    return;
  }
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
  state.waiting = [];
}
