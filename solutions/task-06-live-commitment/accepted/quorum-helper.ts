// Another correct design: each round sends to all followers and waits only for a majority. Later replies still count,
// because each RPC handles its own reply.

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
): Promise<void> {
  const commandHandled = Promise.resolve(parts.leader.onClientCommand(state, message, ctx)).then(() => true);
  const { currentTerm: term } = state;
  if (ctx.request !== undefined)
    state.waiting = [...state.waiting, { index: ctx.log.lastIndex(state), term, request: ctx.request }];
  await replicateRound(state, commandHandled, ctx, parts);
}

export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  return replicateRound(state, Promise.resolve(true), ctx, parts);
}

/** Sends one message to every follower, waits for a majority, and then tries to commit. */
async function replicateRound(
  state: RaftState,
  ownAck: Promise<boolean>,
  ctx: RaftContext,
  parts: WholeParts,
): Promise<void> {
  const term = state.currentTerm;
  await waitForMajority([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
  if (state.currentTerm === term) advanceCommit(state, ctx, parts);
}

/** Resolves when more than half of the promises have resolved to true, or when all have resolved. */
function waitForMajority(acks: readonly Promise<boolean>[]): Promise<void> {
  return new Promise((resolve) => {
    let successCount = 0;
    let resolvedCount = 0;
    for (const ack of acks) {
      void ack.then((isSuccess) => {
        resolvedCount++;
        if (isSuccess) successCount++;
        if (2 * successCount > acks.length || resolvedCount === acks.length) resolve();
      });
    }
  });
}

/** Sends the follower its next message. Resolves to false on a rejection or a timeout. */
async function replicateTo(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<boolean> {
  const request = nextMessageFor(state, peer, ctx, parts);
  const reply = await ctx.rpc(peer, request, 400).catch(() => undefined);
  if (reply === undefined) return false;
  await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
  return 'success' in reply ? reply.success : true;
}

export function onReplicated(
  _state: RaftState,
  _answer: ReplicationAnswer,
  _ctx: RaftContext,
  _parts: WholeParts,
): void {
  // All replies arrive through `ctx.rpc`.
}

export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  advanceCommit(state, ctx, parts);
}

function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.role !== 'leader') return;
  const commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  if (commitIndex === state.commitIndex) return;
  state.commitIndex = commitIndex;
  void parts.channel.onCommitAdvanced(state, ctx, parts);
}

export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
  const isForEntry = (waiter: { index: number; term: number }): boolean =>
    waiter.index === index && waiter.term === entry.term;
  const waiters = state.waiting.filter(isForEntry);
  state.waiting = state.waiting.filter((waiter) => !isForEntry(waiter));
  waiters.forEach(({ request }) => ctx.reply(result, request));
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  const { waiting } = state;
  state.waiting = [];
  waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
}
