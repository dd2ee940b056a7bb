// One loop polls for committed entries every few milliseconds, and never ends.

import type { ApplyResult, Command, LogEntry, RaftContext, RaftState } from '#harness';

const POLL_INTERVAL_MS = 7;

interface Session {
  readonly seq: number;
  readonly result: ApplyResult;
}

export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
  if (state.own['polls'] === true) return;
  state.own['polls'] = true;
  void poll(state, ctx);
}

async function poll(state: RaftState, ctx: RaftContext): Promise<never> {
  for (;;) {
    await ctx.after(POLL_INTERVAL_MS);
    while (state.lastApplied < state.commitIndex) await applyNext(state, ctx);
  }
}

async function applyNext(state: RaftState, ctx: RaftContext): Promise<void> {
  const index = state.lastApplied + 1;
  const entry = ctx.log.entriesFrom(state, index)[0] as LogEntry;
  const saved = savedResult(state, entry.command);
  const result = await ctx.execute(state.machine, { index, command: saved ? { op: 'noop' } : entry.command });
  // A snapshot installed during the wait already covers this entry.
  if (state.lastApplied !== index - 1) return;
  const { clientId, seq } = entry.command;
  if (!saved && clientId !== undefined && seq !== undefined)
    state.sessions[`of ${clientId}`] = { seq, result } satisfies Session;
  state.lastApplied = index;
  ctx.apply(index, entry, saved ?? result);
  const waiters = state.waiting.filter((waiter) => waiter.index === index);
  state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
  for (const { term, request } of waiters)
    ctx.reply(term === entry.term ? (saved ?? result) : { ok: false, error: 'unknown' }, request);
}

function savedResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
  const session = sessions[`of ${clientId ?? ''}`] as Session | undefined;
  if (session === undefined || seq === undefined || seq > session.seq) return undefined;
  return seq === session.seq ? session.result : { ok: false, error: 'superseded' };
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = [];
}
