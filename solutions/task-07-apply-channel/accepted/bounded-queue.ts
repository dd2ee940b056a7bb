// A queue of at most four entries feeds the state machine. While the queue is full, committed entries stay in the log,
// so Raft's handlers never wait for room.

import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

const QUEUE_CAPACITY = 4;

interface Item {
  readonly index: Index;
  readonly entry: LogEntry;
}

interface Channel {
  queue: Item[];
  isOpen: boolean;
}

interface Session {
  readonly seq: number;
  readonly result: ApplyResult;
}

function channelOf({ own }: RaftState): Channel {
  own['channel'] ??= { queue: [], isOpen: false } satisfies Channel;
  return own['channel'] as Channel;
}

/** Async, but it awaits nothing, so its promise resolves at once. */
export async function onCommitAdvanced(state: RaftState, ctx: RaftContext): Promise<void> {
  fillQueue(state, ctx);
  if (!channelOf(state).isOpen) void consume(state, ctx);
}

function fillQueue(state: RaftState, ctx: RaftContext): void {
  const { queue } = channelOf(state);
  for (;;) {
    const index = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
    const entry = index <= state.commitIndex ? ctx.log.entriesFrom(state, index)[0] : undefined;
    if (queue.length >= QUEUE_CAPACITY || !entry) return;
    queue.push({ index, entry });
  }
}

async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
  const channel = channelOf(state);
  channel.isOpen = true;
  for (let item = channel.queue[0]; item !== undefined; item = channel.queue[0]) {
    await applyItem(state, item, ctx);
    channel.queue.shift();
    fillQueue(state, ctx);
    // Let other handlers run between entries.
    await ctx.after(0);
  }
  channel.isOpen = false;
}

async function applyItem(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
  if (index <= state.lastApplied) return;
  const { command } = entry;
  const session = state.sessions[`client:${command.clientId ?? ''}`] as Session | undefined;
  const isDuplicate = command.seq !== undefined && session !== undefined && command.seq <= session.seq;
  const executed = await ctx.execute(state.machine, { index, command: isDuplicate ? { op: 'noop' } : command });
  // A snapshot installed during the wait already covers this entry.
  if (state.lastApplied !== index - 1) return;
  const result = isDuplicate ? duplicateResult(command, session) : executed;
  if (command.seq !== undefined && !isDuplicate)
    state.sessions[`client:${command.clientId ?? ''}`] = { seq: command.seq, result } satisfies Session;
  state.lastApplied = index;
  ctx.apply(index, entry, result);
  replyToWaiters(state, { index, entry }, result, ctx);
}

function duplicateResult({ seq }: Command, session: Session): ApplyResult {
  return seq === session.seq ? session.result : { ok: false, error: 'a later one came first' };
}

function replyToWaiters(state: RaftState, { index, entry }: Item, result: ApplyResult, ctx: RaftContext): void {
  const waiters = state.waiting.filter((waiter) => waiter.index === index && waiter.term === entry.term);
  for (const { request } of waiters) ctx.reply(result, request);
  state.waiting = state.waiting.filter((waiter) => !waiters.includes(waiter));
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = [];
}
