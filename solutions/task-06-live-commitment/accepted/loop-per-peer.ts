// Another correct design: each follower has its own async loop, which runs for as long as this server leads the term.
// An unresponsive follower delays only its own loop.

import {
  commitView,
  nextMessageFor,
  takeReply,
  type Applied,
  type ClientCommand,
  type InstallSnapshotReply,
  type AppendEntriesReply,
  type NodeId,
  type RaftContext,
  type RaftState,
  type ReplicationAnswer,
  type Term,
  type WholeParts,
} from '#harness';

/** How long a loop pauses when its follower is up to date. */
const PAUSE_MS = 50;

export function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
  void parts.leader.onClientCommand(state, message, ctx);
  state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request as number });
}

export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  const loops = (state.own['loops'] ??= {}) as Record<NodeId, Term>;
  for (const peer of ctx.peers) {
    if (loops[peer] === state.currentTerm) continue;
    loops[peer] = state.currentTerm;
    void replicationLoop(state, peer, ctx, parts);
  }
}

async function replicationLoop(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
  const term = state.currentTerm;
  const isStillLeader = (): boolean => state.role === 'leader' && state.currentTerm === term;
  while (isStillLeader()) {
    const request = nextMessageFor(state, peer, ctx, parts);
    let reply;
    try {
      reply = await ctx.rpc(peer, request);
    } catch {
      continue;
    }
    if (!isStillLeader()) return;
    await takeReply(state, toAnswer(peer, request, reply), ctx, parts);
    if (!isStillLeader()) return;
    advanceCommit(state, ctx, parts);
    if ((state.nextIndex[peer] ?? 0) > ctx.log.lastIndex(state)) await ctx.after(PAUSE_MS);
  }
}

function toAnswer(from: NodeId, request: ReplicationAnswer['request'], reply: unknown): ReplicationAnswer {
  return { from, request, reply: reply as AppendEntriesReply & InstallSnapshotReply } as ReplicationAnswer;
}

/** All replies arrive through `ctx.rpc`. */
export function onReplicated(): void {
  return undefined;
}

export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  advanceCommit(state, ctx, parts);
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role !== 'leader') return;
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.channel.onCommitAdvanced(state, ctx, parts);
}

export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
  const position = state.waiting.findIndex((waiter) => waiter.index === index && waiter.term === entry.term);
  const [waiter] = position < 0 ? [] : state.waiting.splice(position, 1);
  if (waiter) ctx.reply(result, waiter.request);
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  // `replicate` created this record when this server became the leader.
  const loops = state.own['loops'] as Record<NodeId, Term>;
  for (const peer of ctx.peers) loops[peer] = 0;
  for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
}
