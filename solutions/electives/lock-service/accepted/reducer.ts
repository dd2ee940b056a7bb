// A pure reducer over an immutable list of leases, newest first, with one global token counter that starts at 1000.
// Each scan rebuilds the local deadlines, keyed by log index, and reads and writes share one storage path.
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

type Lease = Readonly<{ lock: string; client: string; token: number; since: number; ttlMs: number }>;
type Session = Readonly<{ client: string; seq: number; result: LockResult }>;
type Service = Readonly<{ nextToken: number; leases: readonly Lease[]; sessions: readonly Session[] }>;
type Step = readonly [Service, LockResult];

function serviceOf(state: LockState): Service {
  return (state.machine['service'] as Service | undefined) ?? { nextToken: 1000, leases: [], sessions: [] };
}

function step(service: Service, { index, command }: LockEntry): Step {
  const current = service.leases.find((lease) => lease.lock === command.lock);
  const rest = service.leases.filter((lease) => lease !== current);
  switch (command.op) {
    case 'acquire': {
      if (current) return [service, { ok: false, error: 'held' }];
      const { lock, client, ttlMs } = command;
      const token = service.nextToken;
      const leases = [{ lock, client, token, since: index, ttlMs }, ...rest];
      return [
        { ...service, nextToken: token + 1, leases },
        { ok: true, token },
      ];
    }
    case 'renew':
    case 'release': {
      if (!current || current.client !== command.client || current.token !== command.token) {
        return [service, { ok: false, error: 'not-holder' }];
      }
      const leases = command.op === 'renew' ? [{ ...current, since: index, ttlMs: command.ttlMs }, ...rest] : rest;
      return [{ ...service, leases }, { ok: true }];
    }
    case 'expire':
      if (current?.since !== command.since) return [service, { ok: false, error: 'stale' }];
      return [{ ...service, leases: rest }, { ok: true }];
  }
}

function stepUnlessDuplicate(service: Service, entry: LockEntry): Step {
  if (entry.command.op === 'expire') return step(service, entry);
  const { client, seq } = entry.command;
  const previous = service.sessions.find((session) => session.client === client);
  if (previous && seq <= previous.seq)
    return [service, seq === previous.seq ? previous.result : { ok: false, error: 'stale' }];
  const [next, result] = step(service, entry);
  const others = service.sessions.filter((session) => session !== previous);
  return [{ ...next, sessions: [...others, { client, seq, result }] }, result];
}

export function applyEntry(state: LockState, entry: LockEntry): LockResult {
  const [service, result] = stepUnlessDuplicate(serviceOf(state), entry);
  state.machine = { service };
  return result;
}

export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
  const previous = state.own['deadlines'] as Map<number, number> | undefined;
  const deadlines = new Map<number, number>();
  const expired: Expire[] = [];
  for (const { lock, since, ttlMs } of serviceOf(state).leases) {
    const deadline = previous?.get(since) ?? ctx.now() + ttlMs;
    deadlines.set(since, deadline);
    if (ctx.now() > deadline) expired.push({ op: 'expire', lock, since });
  }
  state.own = { deadlines };
  return expired;
}

function withFence(
  state: StorageState,
  { lock, token }: StorageRead | StorageWrite,
  ctx: Context,
  access: () => StorageReply,
): StorageReply {
  const fence = state.fences[lock] as { highest: number } | undefined;
  if (fence && token < fence.highest) return { ok: false, error: 'fenced' };
  state.fences = { ...state.fences, [lock]: { highest: token } };
  const reply = access();
  void ctx.persist();
  return reply;
}

export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
  return withFence(state, request, ctx, (): StorageReply => ({ ok: true, value: state.values[request.lock] ?? null }));
}

export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
  return withFence(state, request, ctx, (): StorageReply => {
    state.values = { ...state.values, [request.lock]: request.value };
    return { ok: true };
  });
}
