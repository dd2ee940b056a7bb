// A timer empties a queue, a few entries at a time, and calls the state machine synchronously. After a step-down, a
// client whose entry is already committed still gets its result.

import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

const BATCH_SIZE = 3;
const POLL_INTERVAL_MS = 5;

interface Item {
  readonly index: Index;
  readonly entry: LogEntry;
}

/** One row per client, with its latest seq and that request's result. */
type Table = (readonly [clientId: string, seq: number, result: ApplyResult])[];

function queueOf({ own }: RaftState): Item[] {
  own['queue'] ??= [];
  return own['queue'] as Item[];
}

export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
  const queue = queueOf(state);
  const from = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
  const newEntries = ctx.log.entriesFrom(state, from).slice(0, Math.max(0, state.commitIndex - from + 1));
  for (const [i, entry] of newEntries.entries()) queue.push({ index: from + i, entry });
  if (queue.length === 0 || state.own['isTicking'] === true) return;
  state.own['isTicking'] = true;
  ctx.setTimer('turn', POLL_INTERVAL_MS);
}

export function onTimer(state: RaftState, name: string, ctx: RaftContext, parts: WholeParts): void {
  if (name !== 'turn') return;
  // A snapshot covers these waiters' entries, so this server will never apply them.
  replyUnknown(state, ({ index }) => index <= state.lastApplied, ctx);
  const queue = queueOf(state);
  for (const item of queue.splice(0, BATCH_SIZE))
    if (item.index === state.lastApplied + 1) apply(state, item, ctx, parts);
  state.own['isTicking'] = queue.length > 0;
  if (queue.length > 0) ctx.setTimer('turn', POLL_INTERVAL_MS);
}

function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext, { machine }: WholeParts): void {
  const result = execute(state, index, entry.command, machine);
  state.lastApplied = index;
  ctx.apply(index, entry, result);
  state.waiting = state.waiting.filter((waiter) => {
    if (waiter.index !== index) return true;
    ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
    return false;
  });
}

function execute(state: RaftState, index: Index, command: Command, machine: WholeParts['machine']): ApplyResult {
  const { clientId, seq } = command;
  if (clientId === undefined || seq === undefined) return machine.applyCommand(state.machine, { index, command });
  const table = (state.sessions['table'] as Table | undefined) ?? [];
  const session = table.find(([id]) => id === clientId);
  if (session && seq <= session[1]) {
    machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
    return seq === session[1] ? session[2] : { ok: false, error: 'old request' };
  }
  const result = machine.applyCommand(state.machine, { index, command });
  state.sessions['table'] = [...table.filter(([id]) => id !== clientId), [clientId, seq, result]] satisfies Table;
  return result;
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  // An InstallSnapshot may cause the step-down and cover committed entries. No timer may be set to reply for those.
  replyUnknown(state, ({ index }) => index > state.commitIndex || index <= state.lastApplied, ctx);
}

function replyUnknown(
  state: RaftState,
  isLost: (waiter: RaftState['waiting'][number]) => boolean,
  ctx: RaftContext,
): void {
  for (const { request } of state.waiting.filter(isLost)) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = state.waiting.filter((waiter) => !isLost(waiter));
}
