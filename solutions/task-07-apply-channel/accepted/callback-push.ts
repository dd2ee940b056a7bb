// Pushes each committed index to a callback. The callbacks run under a lock, so only one applies an entry at a time.
// The leader replies to a retry from the session, without appending it.

import type {
  ApplyResult,
  ClientCommand,
  Command,
  Index,
  LogEntry,
  RaftContext,
  RaftState,
  WholeParts,
} from '#harness';

interface Session {
  readonly seq: number;
  readonly result: ApplyResult;
}

type Sessions = Record<string, ReadonlyMap<string, Session>>;

export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
  const pushed = Math.max((state.own['pushed'] as Index | undefined) ?? 0, state.lastApplied);
  state.own['pushed'] = Math.max(pushed, state.commitIndex);
  for (let index = pushed + 1; index <= state.commitIndex; index++)
    void ctx.runExclusive(() => onCommitted(state, index, ctx));
}

async function onCommitted(state: RaftState, index: Index, ctx: RaftContext): Promise<void> {
  if (index !== state.lastApplied + 1) return;
  const entry = ctx.log.entriesFrom(state, index)[0];
  if (!entry) return;
  const saved = savedResult(state, entry.command);
  const executed = await ctx.execute(state.machine, {
    index,
    command: saved === undefined ? entry.command : { op: 'noop' },
  });
  // A snapshot installed during the wait already covers this entry.
  if (state.lastApplied !== index - 1) return;
  const result = saved ?? executed;
  if (saved === undefined) saveResult(state, entry.command, result);
  state.lastApplied++;
  ctx.apply(index, entry, result);
  reply(state, index, entry, result, ctx);
}

function reply(state: RaftState, index: Index, { term }: LogEntry, result: ApplyResult, ctx: RaftContext): void {
  for (const waiter of [...state.waiting]) {
    if (waiter.index !== index) continue;
    state.waiting.splice(state.waiting.indexOf(waiter), 1);
    ctx.reply(waiter.term === term ? result : { ok: false, error: 'unknown' }, waiter.request);
  }
}

const sessionsByClient = ({ sessions }: RaftState): ReadonlyMap<string, Session> =>
  (sessions as Sessions)['clients'] ?? new Map<string, Session>();

function savedResult(state: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
  const session = clientId === undefined ? undefined : sessionsByClient(state).get(clientId);
  // After a lower seq, the client has moved on, so any result will do.
  return session === undefined || seq === undefined || seq > session.seq ? undefined : session.result;
}

function saveResult(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
  if (clientId !== undefined && seq !== undefined)
    (state.sessions as Sessions)['clients'] = new Map(sessionsByClient(state)).set(clientId, { seq, result });
}

export function onRequest(state: RaftState, { command }: ClientCommand): ApplyResult | undefined {
  return savedResult(state, command);
}

export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
  const { waiting } = state;
  state.waiting = [];
  waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
}
