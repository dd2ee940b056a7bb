// Another correct design: `Promise.all` over one RPC per follower. Each branch handles its own reply and tries to
// commit, so nothing has to wait for the slowest follower.

import {
  commitView,
  nextMessageFor,
  RpcTimeout,
  takeReply,
  type Applied,
  type ClientCommand,
  type NodeId,
  type RaftContext,
  type RaftState,
  type ReplicationAnswer,
  type WholeParts,
} from '#harness';

export async function propose(
  state: RaftState,
  message: ClientCommand,
  ctx: RaftContext,
  parts: WholeParts,
): Promise<void> {
  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
  const index = ctx.log.lastIndex(state);
  state.waiting.push({ index, term: state.currentTerm, request: ctx.request ?? 0 });
  await Promise.all([commandHandled, replicate(state, ctx, parts)]);
}

export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
}

async function replicateTo(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  const term = state.currentTerm;
  const request = nextMessageFor(state, peer, ctx, parts);
  try {
    const reply = await ctx.rpc(peer, request);
    if (state.currentTerm !== term || state.role !== 'leader') return;
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
  } catch (error) {
    // The next heartbeat tries again.
    if (error instanceof RpcTimeout) return;
    throw error;
  }
  advanceCommit(state, ctx, parts);
}

export const onReplicated = (): void => undefined;

export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  advanceCommit(state, ctx, parts);
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role !== 'leader') return;
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.channel.onCommitAdvanced(state, ctx, parts);
}

export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
  const remaining = [];
  for (const waiter of state.waiting) {
    if (waiter.index !== index) remaining.push(waiter);
    else if (waiter.term === entry.term) ctx.reply(result, waiter.request);
    else ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
  }
  state.waiting = remaining;
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
  state.waiting.length = 0;
}
