solutions/electives/lock-service/accepted/counter-per-lock.ts:
  - release: 0.1.0+de4fee02
    textDigest: 30a3adb102b39b16caf99f726a2cb42a673c9e17
  - release: 0.1.0+ea5a8d83
    text: |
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

      function serve(state: LockState, request: LockRequest, index: number, now: number): LockResult {
        const locks = ((state.machine as Machine).locks ??= {});
        const lock = locks[request.lock] ?? { token: 0, lease: null };
        const begin = (token: number, ttlMs: number): void => {
          locks[request.lock] = { token, lease: { holder: request.client, since: index, ttlMs } };
          deadlines(state)[request.lock] = now + ttlMs;
        };
        if (request.op === 'acquire') {
          if (lock.lease) return { ok: false, error: 'held' };
          const token = lock.token + 1;
          begin(token, request.ttlMs);
          return { ok: true, token };
        }
        if (lock.lease?.holder !== request.client || lock.token !== request.token) return { ok: false, error: 'not-holder' };
        if (request.op === 'renew') begin(lock.token, request.ttlMs);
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
        let last = latest[command.client];
        if (!last || command.seq > last.seq) {
          last = { seq: command.seq, result: serve(state, command, index, ctx.now()) };
          latest[command.client] = last;
        }
        return command.seq === last.seq ? { ...last.result } : { ok: false, error: 'stale' };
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
solutions/electives/lock-service/accepted/reducer.ts:
  - release: 0.1.0+de4fee02
    textDigest: b9e3d3c74fd0b687a4dc953a6041f996d6ab3bc8
  - release: 0.1.0+ea5a8d83
    text: |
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

      function stepOnce(service: Service, entry: LockEntry): Step {
        if (entry.command.op === 'expire') return step(service, entry);
        const { client, seq } = entry.command;
        const last = service.sessions.find((session) => session.client === client);
        if (last && seq <= last.seq) return [service, seq === last.seq ? last.result : { ok: false, error: 'stale' }];
        const [next, result] = step(service, entry);
        const others = service.sessions.filter((session) => session !== last);
        return [{ ...next, sessions: [...others, { client, seq, result }] }, result];
      }

      export function applyEntry(state: LockState, entry: LockEntry): LockResult {
        const [service, result] = stepOnce(serviceOf(state), entry);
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

      function guarded(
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
        return guarded(state, request, ctx, (): StorageReply => ({ ok: true, value: state.values[request.lock] ?? null }));
      }

      export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
        return guarded(state, request, ctx, (): StorageReply => {
          state.values = { ...state.values, [request.lock]: request.value };
          return { ok: true };
        });
      }
solutions/electives/lock-service/lock-service.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 47cd4efe32b23713cc154563bb3e6c40fe305f93
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for the elective: A lock service.
      //
      // The locks are a replicated state machine, so applying an entry never reads the clock. The leader watches the time
      // instead, and ends a lease by appending an expire command. Each grant has a higher fencing token, so the storage
      // server can reject a former holder that doesn't know that its lease has ended.
      //
      // Lesson steps: 1 execute; 2 applyEntry; 3 findExpired; 4 onRead, onWrite, hasStaleToken; 5 raiseFence.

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
        /** The index of the acquire or renew that began this lease. */
        readonly since: Index;
        readonly ttlMs: Milliseconds;
      }

      /** A client's latest request, and that request's result. */
      interface Session {
        readonly seq: number;
        readonly result: LockResult;
      }

      /** Applies a committed command on this replica, and returns its result. */
      export function applyEntry(state: LockState, entry: LockEntry, _ctx: Context): LockResult {
        const { command } = entry;
        // An expire comes from the leader and has no seq.
        if (command.op === 'expire') return execute(state, entry);
        // Sessions belong in state.machine: a replica restored from a snapshot must recognise the same retries.
        const sessions = (state.machine['sessions'] ??= new Map()) as Map<NodeId, Session>;
        const session = sessions.get(command.client);
        // A retry gets the saved result. If a retried acquire were executed again, it would fail with 'held', and the client
        // would never learn that it is the holder (Raft thesis §6.3).
        if (session?.seq === command.seq) return session.result;
        // A delayed copy of an older request could acquire a lock that its client no longer wants (Raft thesis §6.3).
        if (session && command.seq < session.seq) return { ok: false, error: 'stale' };
        const result = execute(state, entry);
        sessions.set(command.client, { seq: command.seq, result });
        return result;
      }

      /** Executes a command without checking for retries. A command that fails leaves the lock unchanged. */
      function execute(state: LockState, { index, command }: LockEntry): LockResult {
        const leases = leasesOf(state);
        const lease = leases.get(command.lock);
        switch (command.op) {
          case 'acquire': {
            // A lock has at most one holder.
            if (lease) return { ok: false, error: 'held' };
            // The index is the same on every replica, and keeps rising after a release or a change of leader.
            const token = index;
            leases.set(command.lock, { client: command.client, token, since: index, ttlMs: command.ttlMs });
            return { ok: true, token };
          }
          case 'renew':
            // A former holder must not extend or release the current lease (Burrows 2006, §2.4).
            if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };
            leases.set(command.lock, { ...lease, since: index, ttlMs: command.ttlMs });
            return { ok: true };
          case 'release':
            if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };
            leases.delete(command.lock);
            return { ok: true };
          case 'expire':
            // A renewal or a new grant may precede this entry. That newer lease must not end early (Burrows 2006, §2.8).
            if (lease?.since !== command.since) return { ok: false, error: 'stale' };
            leases.delete(command.lock);
            return { ok: true };
        }
      }

      /** Whether `client` holds the lease with `token`. The token distinguishes two grants to the same client. */
      function isHeldBy(lease: Lease | undefined, client: NodeId, token: number): lease is Lease {
        return lease?.client === client && lease.token === token;
      }

      /** Called at the leader every 50 ms. Returns a command for each lease whose time has passed. */
      export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
        // A deadline is meaningless on another server's clock, so deadlines stay in state.own.
        const previousDeadlines = (state.own['deadlines'] ?? {}) as Record<Index, Milliseconds>;
        // Rebuilding the record drops the deadlines of leases that have ended.
        const deadlines: Record<Index, Milliseconds> = {};
        const expired: Expire[] = [];
        for (const [lock, lease] of leasesOf(state)) {
          // A renewal keeps the token but changes `since`, so it gets a new deadline.
          const key = lease.since;
          // A new leader waits the whole ttlMs again, so a lease may end late but never early (Burrows 2006, §2.9).
          deadlines[key] = previousDeadlines[key] ?? ctx.now() + lease.ttlMs;
          // Only report the lease. Deleting it here would change one replica and not the others (Raft §2).
          if (ctx.now() >= deadlines[key]) expired.push({ op: 'expire', lock, since: lease.since });
        }
        state.own['deadlines'] = deadlines;
        return expired;
      }

      /** Returns the current leases by lock name, and creates the map on first use. A lock without a lease is free. */
      function leasesOf(state: LockState): Map<string, Lease> {
        return (state.machine['leases'] ??= new Map()) as Map<string, Lease>;
      }

      /** Handles a read at the storage server. */
      export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
        if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };
        // A read must record its token too. Otherwise a former holder could write between this read and this holder's write,
        // and that update would be lost (Burrows 2006, §2.4).
        raiseFence(state, request, ctx);
        return { ok: true, value: state.values[request.lock] ?? null };
      }

      /** Handles a write at the storage server. */
      export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
        if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };
        // Store the value first, so that raiseFence persists it too.
        state.values[request.lock] = request.value;
        raiseFence(state, request, ctx);
        return { ok: true };
      }

      /**
       * Whether a later holder has already used this lock's value, so that the request could cause a lost update
       * (Burrows 2006, §2.4). An equal token is not stale: a holder uses its token many times.
       */
      function hasStaleToken(state: StorageState, { lock, token }: StorageRead | StorageWrite): boolean {
        return token < Number(state.fences[lock] ?? 0);
      }

      /** Records the request's token as the highest one seen, and persists the state. The token must not be stale. */
      function raiseFence(state: StorageState, { lock, token }: StorageRead | StorageWrite, ctx: Context): void {
        state.fences[lock] = token;
        // A server that forgot the token in a crash would accept a former holder's write.
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
      }
  - release: 0.1.0+ea5a8d83
    text: |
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
