// Keeps a local queue of expiries, sorted by deadline, and updates it with each applied entry. After a snapshot, the
// first call of either function rebuilds the queue, so an inherited lease may be timed from an unrelated entry.
import type {
  Context,
  Expire,
  LockEntry,
  LockResult,
  LockState,
  StorageRead,
  StorageReply,
  StorageState,
  StorageWrite,
} from '#harness';

interface Lease {
  readonly lock: string;
  readonly holder: string;
  readonly token: number;
  readonly since: number;
  readonly ttlMs: number;
}

interface Machine {
  leases?: readonly Lease[];
  sessions?: Record<string, { readonly seq: number; readonly result: LockResult }>;
}

interface QueuedExpiry {
  readonly dueMs: number;
  readonly command: Expire;
}

const leasesOf = (state: LockState): readonly Lease[] => (state.machine as Machine).leases ?? [];

const byDeadline = (a: QueuedExpiry, b: QueuedExpiry): number => a.dueMs - b.dueMs;

function expiryOf({ lock, since, ttlMs }: Lease, ctx: Context): QueuedExpiry {
  return { dueMs: ctx.now() + ttlMs, command: { op: 'expire', lock, since } };
}

function queueOf(state: LockState, ctx: Context): readonly QueuedExpiry[] {
  state.own['queue'] ??= leasesOf(state)
    .map((lease) => expiryOf(lease, ctx))
    .toSorted(byDeadline);
  return state.own['queue'] as readonly QueuedExpiry[];
}

/** Replaces the lease on `lock`, or frees the lock if `next` is null. */
function setLease(state: LockState, lock: string, next: Lease | null, ctx: Context): void {
  const queue = queueOf(state, ctx).filter(({ command }) => command.lock !== lock);
  const leases = leasesOf(state).filter((lease) => lease.lock !== lock);
  state.own['queue'] = next ? [...queue, expiryOf(next, ctx)].toSorted(byDeadline) : queue;
  (state.machine as Machine).leases = next ? [...leases, next] : leases;
}

function execute(state: LockState, { index, command }: LockEntry, ctx: Context): LockResult {
  const { lock } = command;
  const lease = leasesOf(state).find((one) => one.lock === lock);
  if (command.op === 'acquire') {
    if (lease) return { ok: false, error: 'held' };
    setLease(state, lock, { lock, holder: command.client, token: index, since: index, ttlMs: command.ttlMs }, ctx);
    return { ok: true, token: index };
  }
  if (command.op === 'expire') {
    if (lease?.since !== command.since) return { ok: false, error: 'stale' };
  } else if (lease?.holder !== command.client || lease.token !== command.token) {
    return { ok: false, error: 'not-holder' };
  }
  setLease(state, lock, command.op === 'renew' ? { ...lease, since: index, ttlMs: command.ttlMs } : null, ctx);
  return { ok: true };
}

export function applyEntry(state: LockState, entry: LockEntry, ctx: Context): LockResult {
  const { command } = entry;
  if (command.op === 'expire') return execute(state, entry, ctx);
  const sessions = ((state.machine as Machine).sessions ??= {});
  const session = sessions[command.client];
  if (session && command.seq < session.seq) return { ok: false, error: 'stale' };
  if (session?.seq === command.seq) return session.result;
  const result = execute(state, entry, ctx);
  sessions[command.client] = { seq: command.seq, result };
  return result;
}

export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
  return queueOf(state, ctx)
    .filter(({ dueMs }) => dueMs <= ctx.now())
    .map(({ command }) => command);
}

function access(state: StorageState, request: StorageRead | StorageWrite, ctx: Context): StorageReply {
  const { lock, token } = request;
  if (token < Number(state.fences[lock] ?? 0)) return { ok: false, error: 'fenced' };
  state.fences[lock] = token;
  if (request.type === 'StorageWrite') state.values[lock] = request.value;
  void ctx.persist();
  return request.type === 'StorageRead' ? { ok: true, value: state.values[lock] ?? null } : { ok: true };
}

export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
  return access(state, request, ctx);
}

export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
  return access(state, request, ctx);
}
