// An async iterator yields the committed entries, and one loop applies them. A session keeps its client's last few
// results.

import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

const RESULTS_KEPT = 3;

interface Session {
  /** The highest seq that was executed. */
  last: number;
  /** The latest results, oldest first. */
  results: { readonly seq: number; readonly result: ApplyResult }[];
}

interface Item {
  readonly index: Index;
  readonly entry: LogEntry;
}

export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
  if (state.own['consumer'] === 'running') return;
  state.own['consumer'] = 'running';
  void consume(state, ctx);
}

async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
  for await (const item of committedEntries(state, ctx)) await apply(state, item, ctx);
  state.own['consumer'] = 'idle';
}

/** Yields the next entry to apply, until lastApplied reaches commitIndex. */
async function* committedEntries(state: RaftState, ctx: RaftContext): AsyncGenerator<Item> {
  while (state.lastApplied < state.commitIndex) {
    const index = state.lastApplied + 1;
    const [entry] = ctx.log.entriesFrom(state, index);
    if (!entry) return;
    yield await Promise.resolve({ index, entry });
  }
}

async function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
  const { command, term } = entry;
  const saved = savedResult(state, command);
  const result = await ctx.execute(state.machine, { index, command: saved ? { op: 'noop' } : command });
  // A snapshot installed during the wait already covers this entry.
  if (state.lastApplied !== index - 1) return;
  if (!saved) saveResult(state, command, result);
  state.lastApplied = index;
  ctx.apply(index, entry, saved ?? result);
  for (const waiter of state.waiting)
    if (waiter.index === index && waiter.term === term) ctx.reply(saved ?? result, waiter.request);
  for (const waiter of state.waiting)
    if (waiter.index === index && waiter.term !== term) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
  state.waiting = state.waiting.filter((waiter) => waiter.index > index);
}

function savedResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
  if (clientId === undefined || seq === undefined) return undefined;
  const session = sessions[`of ${clientId}`] as Session | undefined;
  if (!session || seq > session.last) return undefined;
  const kept = session.results.find((candidate) => candidate.seq === seq);
  return kept?.result ?? { ok: false, error: 'forgotten' };
}

function saveResult(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
  if (clientId === undefined || seq === undefined) return;
  const key = `of ${clientId}`;
  const { results } = (state.sessions[key] as Session | undefined) ?? { results: [] };
  state.sessions[key] = { last: seq, results: [...results, { seq, result }].slice(-RESULTS_KEPT) } satisfies Session;
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  while (state.waiting.length > 0) {
    const waiter = state.waiting.pop();
    if (waiter) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
  }
}
