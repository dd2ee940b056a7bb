// Each lock has a permanent record with its own token counter, and deadlines start when an entry is applied
// (or at first sight, after a snapshot). Storage keeps its fences in a Map, and a read persists only if it raises one.
import type {
  Context,
  Expire,
  LockEntry,
  LockRequest,
  LockResult,
  LockState,
  StorageRead,
  StorageReply,
  StorageState,
  StorageWrite,
} from '#harness';

interface Lock {
  token: number;
  lease: { holder: string; since: number; ttlMs: number } | null;
}

interface Machine {
  locks?: Record<string, Lock>;
  latest?: Record<string, { seq: number; result: LockResult }>;
}

function deadlines(state: LockState): Record<string, number> {
  return (state.own['deadlines'] ??= {}) as Record<string, number>;
}

function execute(state: LockState, request: LockRequest, index: number, now: number): LockResult {
  const locks = ((state.machine as Machine).locks ??= {});
  const lock = locks[request.lock] ?? { token: 0, lease: null };
  const startLease = (token: number, ttlMs: number): void => {
    locks[request.lock] = { token, lease: { holder: request.client, since: index, ttlMs } };
    deadlines(state)[request.lock] = now + ttlMs;
  };
  if (request.op === 'acquire') {
    if (lock.lease) return { ok: false, error: 'held' };
    const token = lock.token + 1;
    startLease(token, request.ttlMs);
    return { ok: true, token };
  }
  if (lock.lease?.holder !== request.client || lock.token !== request.token) return { ok: false, error: 'not-holder' };
  if (request.op === 'renew') startLease(lock.token, request.ttlMs);
  else lock.lease = null;
  return { ok: true };
}

export function applyEntry(state: LockState, { index, command }: LockEntry, ctx: Context): LockResult {
  const machine = state.machine as Machine;
  if (command.op === 'expire') {
    const lock = machine.locks?.[command.lock];
    if (!lock || lock.lease?.since !== command.since) return { ok: false, error: 'stale' };
    lock.lease = null;
    return { ok: true };
  }
  const latest = (machine.latest ??= {});
  let session = latest[command.client];
  if (!session || command.seq > session.seq) {
    session = { seq: command.seq, result: execute(state, command, index, ctx.now()) };
    latest[command.client] = session;
  }
  return command.seq === session.seq ? { ...session.result } : { ok: false, error: 'stale' };
}

export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
  return Object.entries((state.machine as Machine).locks ?? {}).flatMap(([lock, { lease }]): Expire[] => {
    if (!lease) return [];
    const deadline = (deadlines(state)[lock] ??= ctx.now() + lease.ttlMs);
    return ctx.now() >= deadline ? [{ op: 'expire', lock, since: lease.since }] : [];
  });
}

function advanceFence(state: StorageState, lock: string, token: number): 'lower' | 'same' | 'raised' {
  const fences = (state.fences['byLock'] as Map<string, number> | undefined) ?? new Map<string, number>();
  const fence = fences.get(lock) ?? 0;
  if (token < fence) return 'lower';
  if (token === fence) return 'same';
  state.fences['byLock'] = fences.set(lock, token);
  return 'raised';
}

export function onRead(state: StorageState, { lock, token }: StorageRead, ctx: Context): StorageReply {
  const outcome = advanceFence(state, lock, token);
  if (outcome === 'lower') return { ok: false, error: 'fenced' };
  if (outcome === 'raised') void ctx.persist();
  return { ok: true, value: state.values[lock] ?? null };
}

export function onWrite(state: StorageState, { lock, token, value }: StorageWrite, ctx: Context): StorageReply {
  if (advanceFence(state, lock, token) === 'lower') return { ok: false, error: 'fenced' };
  state.values[lock] = value;
  void ctx.persist();
  return { ok: true };
}
