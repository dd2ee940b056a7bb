import type {
  Context,
  Expire,
  Index,
  LockEntry,
  LockResult,
  LockState,
  Milliseconds,
  NodeId,
  StorageRead,
  StorageReply,
  StorageState,
  StorageWrite,
} from '#harness';

interface Lease {
  readonly client: NodeId;
  readonly token: number;
  readonly since: Index;
  readonly ttlMs: Milliseconds;
}

interface Session {
  readonly seq: number;
  readonly result: LockResult;
}

/** Applies a committed command on this replica, and returns its result. */
export function applyEntry(state: LockState, entry: LockEntry, _ctx: Context): LockResult {
  const { command } = entry;
  if (command.op === 'expire') return execute(state, entry);
  const sessions = (state.machine['sessions'] ??= new Map()) as Map<NodeId, Session>;
  const last = sessions.get(command.client);
  if (last?.seq === command.seq) return last.result;
  if (last && command.seq < last.seq) return { ok: false, error: 'stale' };
  const result = execute(state, entry);
  sessions.set(command.client, { seq: command.seq, result });
  return result;
}

function execute(state: LockState, { index, command }: LockEntry): LockResult {
  const leases = leasesOf(state);
  const lease = leases.get(command.lock);
  if (command.op === 'acquire') {
    if (lease) return { ok: false, error: 'held' };
    // Log indices rise across releases, leaders and snapshots.
    const token = index;
    leases.set(command.lock, { client: command.client, token, since: index, ttlMs: command.ttlMs });
    return { ok: true, token };
  }
  if (command.op === 'expire') {
    if (lease?.since !== command.since) return { ok: false, error: 'stale' };
  } else if (lease?.client !== command.client || lease.token !== command.token) {
    return { ok: false, error: 'not-holder' };
  }
  if (command.op === 'renew') leases.set(command.lock, { ...lease, since: index, ttlMs: command.ttlMs });
  else leases.delete(command.lock);
  return { ok: true };
}

/** Called at the leader every 50 ms. Returns a command for each lease whose time has passed. */
export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
  const known = (state.own['deadlines'] ?? {}) as Record<Index, Milliseconds>;
  const deadlines: typeof known = {};
  const expired: Expire[] = [];
  for (const [lock, lease] of leasesOf(state)) {
    const key = lease.since;
    deadlines[key] = known[key] ?? ctx.now() + lease.ttlMs;
    if (ctx.now() >= deadlines[key]) expired.push({ op: 'expire', lock, since: lease.since });
  }
  state.own['deadlines'] = deadlines;
  return expired;
}

function leasesOf(state: LockState): Map<string, Lease> {
  return (state.machine['leases'] ??= new Map()) as Map<string, Lease>;
}

/** Handles a read at the storage server. */
export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
  if (isOutdated(state, request)) return { ok: false, error: 'fenced' };
  raiseFence(state, request, ctx);
  return { ok: true, value: state.values[request.lock] ?? null };
}

/** Handles a write at the storage server. */
export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
  if (isOutdated(state, request)) return { ok: false, error: 'fenced' };
  state.values[request.lock] = request.value;
  raiseFence(state, request, ctx);
  return { ok: true };
}

function isOutdated(state: StorageState, { lock, token }: StorageRead | StorageWrite): boolean {
  return token < Number(state.fences[lock] ?? 0);
}

function raiseFence(state: StorageState, { lock, token }: StorageRead | StorageWrite, ctx: Context): void {
  state.fences[lock] = token;
  void ctx.persist();
}
