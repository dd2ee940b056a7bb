// Another correct design: a mutex guards the replication state, but is never held during an RPC. When a reply arrives,
// the leader checks its role and term again.

import {
  commitView,
  nextMessageFor,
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
): Promise<unknown> {
  const rejection = await ctx.runExclusive(() => {
    if (state.role !== 'leader') return { ok: false, error: 'not-leader', leaderId: state.leaderId };
    void parts.leader.onClientCommand(state, message, ctx);
    const { currentTerm: term, waiting } = state;
    if (ctx.request !== undefined) waiting.push({ index: ctx.log.lastIndex(state), term, request: ctx.request });
    return undefined;
  });
  if (rejection) return rejection;
  replicate(state, ctx, parts);
  return undefined;
}

export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) void replicateTo(state, peer, ctx, parts);
}

async function replicateTo(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
  const request = await ctx.runExclusive(() =>
    state.role === 'leader' ? nextMessageFor(state, peer, ctx, parts) : undefined,
  );
  if (request === undefined) return;
  const reply = await ctx.rpc(peer, request, 250).catch(() => null);
  if (reply === null) return;
  await ctx.runExclusive(async () => {
    if (state.role !== 'leader' || state.currentTerm !== request.term) return;
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    advanceCommit(state, ctx, parts);
  });
}

export function onReplicated(): void {
  // All replies arrive through `ctx.rpc`.
}

export async function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  await ctx.runExclusive(() => advanceCommit(state, ctx, parts));
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role !== 'leader') return;
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.channel.onCommitAdvanced(state, ctx, parts);
}

export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
  const match = state.waiting.find((waiter) => waiter.index === index && waiter.term === entry.term);
  if (!match) return;
  state.waiting = state.waiting.filter((waiter) => waiter !== match);
  ctx.reply(result, match.request);
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  let waiter = state.waiting.shift();
  while (waiter) {
    ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
    waiter = state.waiting.shift();
  }
}
