solutions/electives/whole-raft/accepted/follower-reads.ts:
  - release: 1.4.0
    textDigest: 2adf1ee1b60663173583c1b68aca0892e0078dee
solutions/electives/whole-raft/accepted/handlers.ts:
  - release: 0.1.0+de4fee02
    textDigest: e9e63a056a88eb3b6aa832f7761d5960283edebf
solutions/electives/whole-raft/accepted/pre-vote.ts:
  - release: 0.1.0+de4fee02
    textDigest: 25740bb089f0e6361c74a47e470879bcb707cb3e
solutions/electives/whole-raft/accepted/rpc-loops.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 4496793eff2049a64c186035a966367c1650ed46
  - release: 0.1.0+de4fee02
    text: |
      // Raft in the style of a Go solution to MIT's labs. The start event launches an election loop and one replicator loop
      // per follower. They sleep with ctx.after and call with ctx.rpc, so there are no timer or reply events.
      // Other code runs at every await, so a function checks its term and role again before it changes the state.

      import { RpcTimeout } from '#harness';
      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const POLL_MS = 10;
      const HEARTBEAT_MS = 100;
      const ELECTION_MIN_MS = 300;
      const ELECTION_MAX_MS = 600;
      const RPC_TIMEOUT_MS = 2000;
      const SNAPSHOT_INTERVAL = 10;

      type Role = 'follower' | 'candidate' | 'leader';

      interface Entry {
        readonly term: number;
        readonly request: KvRequest | null; // null for a no-op
      }

      interface Machine {
        readonly values: Map<string, Plain>;
        readonly sessions: Map<string, { readonly seq: number; readonly reply: KvReply }>;
      }

      interface Snapshot {
        readonly index: number;
        readonly term: number;
        readonly machine: Machine;
      }

      /** What a leader knows about one follower. */
      interface Progress {
        nextIndex: number;
        matchIndex: number;
        heartbeatAt: number;
        awaitingReply: boolean;
      }

      interface State {
        term: number;
        votedFor: NodeId | null;
        log: Entry[]; // the entries after the snapshot
        snapshot: Snapshot;

        role: Role;
        leaderId: NodeId | null;
        electionDeadline: number;
        votes: Set<NodeId>;
        commitIndex: number;
        lastApplied: number;
        machine: Machine;
        progress: Map<NodeId, Progress>; // empty unless this server leads
        waiting: Map<number, RequestId>; // clients by log index; empty unless this server leads
      }

      type VoteArgs = { type: 'RequestVote'; term: number; lastIndex: number; lastTerm: number };
      type AppendArgs = {
        type: 'AppendEntries';
        term: number;
        prevIndex: number;
        prevTerm: number;
        entries: readonly Entry[];
        commitIndex: number;
      };
      type SnapshotArgs = { type: 'InstallSnapshot'; term: number; snapshot: Snapshot };
      type Args = VoteArgs | AppendArgs | SnapshotArgs;

      /** The reply to every RPC. If the logs don't match, `retryIndex` says where the leader should continue. */
      type Reply = { term: number; ok: boolean; retryIndex?: number };

      /** Returns the state of a server that has never run. */
      export function fresh(_id: NodeId, _peers: readonly NodeId[]): State {
        return {
          term: 0,
          votedFor: null,
          log: [],
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          role: 'follower',
          leaderId: null,
          electionDeadline: 0,
          votes: new Set(),
          commitIndex: 0,
          lastApplied: 0,
          machine: emptyMachine(),
          progress: new Map(),
          waiting: new Map(),
        };
      }

      /** Handles one event. For a `message` or `client` event, a returned value is the reply. */
      export function step(state: State, event: ServerEvent<Args, Reply>, ctx: Context): unknown {
        switch (event.kind) {
          case 'start':
            return start(state, ctx);
          case 'message':
            return handleRpc(state, event.from, event.message, ctx);
          case 'client':
            return handleClient(state, event.message, ctx);
          default:
            return undefined;
        }
      }

      /** Reports the server's term, whether it leads that term, and the index of its last applied entry. */
      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      /** Returns the names of the fields that survive a crash. */
      export function durableFields(): readonly string[] {
        return ['term', 'votedFor', 'log', 'snapshot'];
      }

      function start(state: State, ctx: Context): void {
        restoreSnapshot(state);
        resetElectionDeadline(state, ctx);
        void electionLoop(state, ctx);
        for (const peer of ctx.peers) void replicatorLoop(state, peer, ctx);
      }

      // RPCs and terms

      /** Sends an RPC, and adopts a higher term from its reply. Resolves with null if no reply comes in time. */
      async function call(state: State, peer: NodeId, args: Args, ctx: Context): Promise<Reply | null> {
        try {
          const reply = (await ctx.rpc(peer, args, RPC_TIMEOUT_MS)) as Reply;
          observeTerm(state, reply.term, ctx);
          return reply;
        } catch (error) {
          if (error instanceof RpcTimeout) return null;
          throw error;
        }
      }

      async function handleRpc(state: State, from: NodeId, args: Args, ctx: Context): Promise<Reply> {
        observeTerm(state, args.term, ctx);
        if (args.term < state.term) return { term: state.term, ok: false };
        if (args.type === 'RequestVote') return handleVote(state, from, args, ctx);
        state.role = 'follower';
        state.leaderId = from;
        resetElectionDeadline(state, ctx);
        return args.type === 'AppendEntries' ? handleAppend(state, args, ctx) : handleSnapshot(state, args, ctx);
      }

      function observeTerm(state: State, term: number, ctx: Context): void {
        if (term <= state.term) return;
        if (state.role === 'leader') resign(state, ctx);
        state.term = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
        void ctx.persist();
      }

      /** Forgets the waiting clients, because other entries may take their indices. They time out and retry. */
      function resign(state: State, ctx: Context): void {
        state.waiting.clear();
        state.progress.clear();
        resetElectionDeadline(state, ctx);
      }

      function isStill(state: State, role: Role, term: number): boolean {
        return state.role === role && state.term === term;
      }

      function majority(ctx: Context): number {
        return Math.floor((ctx.peers.length + 1) / 2) + 1;
      }

      // Elections

      function resetElectionDeadline(state: State, ctx: Context): void {
        state.electionDeadline = ctx.now() + ELECTION_MIN_MS + ctx.random() * (ELECTION_MAX_MS - ELECTION_MIN_MS);
      }

      async function electionLoop(state: State, ctx: Context): Promise<void> {
        for (;;) {
          // A reset can move the deadline forward or back, but never closer than the shortest timeout.
          const remaining = Math.ceil(state.electionDeadline - ctx.now());
          await ctx.after(Math.max(1, Math.min(remaining, ELECTION_MIN_MS)));
          if (ctx.now() < state.electionDeadline) continue;
          resetElectionDeadline(state, ctx);
          if (state.role !== 'leader') void campaign(state, ctx);
        }
      }

      async function campaign(state: State, ctx: Context): Promise<void> {
        const term = ++state.term;
        state.role = 'candidate';
        state.leaderId = null;
        state.votedFor = ctx.id;
        state.votes = new Set();
        await ctx.persist();
        if (!isStill(state, 'candidate', term)) return;
        const args: VoteArgs = { type: 'RequestVote', term, lastIndex: lastIndex(state), lastTerm: lastTerm(state) };
        for (const peer of ctx.peers) void requestVote(state, peer, args, ctx);
        countVote(state, ctx.id, ctx);
      }

      async function requestVote(state: State, peer: NodeId, args: VoteArgs, ctx: Context): Promise<void> {
        const reply = await call(state, peer, args, ctx);
        if (reply?.ok && isStill(state, 'candidate', args.term)) countVote(state, peer, ctx);
      }

      function countVote(state: State, voter: NodeId, ctx: Context): void {
        state.votes.add(voter);
        if (state.votes.size >= majority(ctx)) becomeLeader(state, ctx);
      }

      async function handleVote(state: State, candidate: NodeId, args: VoteArgs, ctx: Context): Promise<Reply> {
        const mayVote = state.votedFor === null || state.votedFor === candidate;
        if (!mayVote || !isUpToDate(state, args)) return { term: args.term, ok: false };
        resetElectionDeadline(state, ctx);
        state.votedFor = candidate;
        await ctx.persist();
        return { term: args.term, ok: true };
      }

      function isUpToDate(state: State, args: VoteArgs): boolean {
        if (args.lastTerm !== lastTerm(state)) return args.lastTerm > lastTerm(state);
        return args.lastIndex >= lastIndex(state);
      }

      function becomeLeader(state: State, ctx: Context): void {
        state.role = 'leader';
        state.leaderId = ctx.id;
        for (const peer of ctx.peers) {
          state.progress.set(peer, { nextIndex: lastIndex(state) + 1, matchIndex: 0, heartbeatAt: 0, awaitingReply: false });
        }
        void propose(state, null, ctx);
        for (const [peer, progress] of state.progress) void replicate(state, peer, progress, ctx);
      }

      // Replication at the leader

      function handleClient(state: State, request: KvRequest, ctx: Context): KvReply | undefined {
        if (state.role !== 'leader') return { type: 'error', code: 11, leaderId: state.leaderId };
        if (ctx.request !== undefined) state.waiting.set(lastIndex(state) + 1, ctx.request);
        void propose(state, request, ctx);
        return undefined;
      }

      async function propose(state: State, request: KvRequest | null, ctx: Context): Promise<void> {
        const term = state.term;
        state.log.push({ term, request });
        await ctx.persist();
        if (isStill(state, 'leader', term)) advanceCommit(state, ctx);
      }

      /** Polls for work. It does not await its RPCs, so a lost message cannot delay the next heartbeat. */
      async function replicatorLoop(state: State, peer: NodeId, ctx: Context): Promise<void> {
        for (;;) {
          await ctx.after(state.role === 'leader' ? POLL_MS : HEARTBEAT_MS);
          const progress = state.progress.get(peer);
          if (progress === undefined) continue;
          const hasWork = !progress.awaitingReply && progress.nextIndex <= lastIndex(state);
          if (hasWork || ctx.now() >= progress.heartbeatAt) void replicate(state, peer, progress, ctx);
        }
      }

      async function replicate(state: State, peer: NodeId, progress: Progress, ctx: Context): Promise<void> {
        const args = replicationArgs(state, progress.nextIndex);
        progress.heartbeatAt = ctx.now() + HEARTBEAT_MS;
        progress.awaitingReply = true;
        const reply = await call(state, peer, args, ctx);
        if (reply === null || !isStill(state, 'leader', args.term)) return;
        progress.awaitingReply = false;
        if (reply.ok) {
          const matched = args.type === 'AppendEntries' ? args.prevIndex + args.entries.length : args.snapshot.index;
          progress.matchIndex = Math.max(progress.matchIndex, matched);
          progress.nextIndex = progress.matchIndex + 1;
          advanceCommit(state, ctx);
        } else if (reply.retryIndex !== undefined) {
          progress.nextIndex = Math.max(progress.matchIndex + 1, Math.min(progress.nextIndex, reply.retryIndex));
        }
      }

      function replicationArgs(state: State, nextIndex: number): AppendArgs | SnapshotArgs {
        const { term, snapshot, commitIndex } = state;
        const prevIndex = nextIndex - 1;
        const prevTerm = termAt(state, prevIndex);
        if (prevTerm === undefined) return { type: 'InstallSnapshot', term, snapshot };
        return { type: 'AppendEntries', term, prevIndex, prevTerm, entries: entriesAfter(state, prevIndex), commitIndex };
      }

      /** The leader counts its whole log: every entry has been passed to a write, and later effects wait for that write. */
      function advanceCommit(state: State, ctx: Context): void {
        const matches = [lastIndex(state), ...[...state.progress.values()].map((progress) => progress.matchIndex)];
        const index = matches.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
        if (termAt(state, index) === state.term) commitThrough(state, index, ctx);
      }

      // Replication at a follower

      async function handleAppend(state: State, args: AppendArgs, ctx: Context): Promise<Reply> {
        if (!hasEntry(state, args.prevIndex, args.prevTerm)) {
          return { term: args.term, ok: false, retryIndex: findRetryIndex(state, args.prevIndex) };
        }
        const written = mergeEntries(state, args) ? ctx.persist() : undefined;
        commitThrough(state, Math.min(args.commitIndex, args.prevIndex + args.entries.length), ctx);
        await written;
        return { term: args.term, ok: true };
      }

      /** Adds the missing entries, and deletes only conflicting ones. Returns whether the log changed. */
      function mergeEntries(state: State, args: AppendArgs): boolean {
        const known = args.entries.findIndex((entry, i) => !hasEntry(state, args.prevIndex + 1 + i, entry.term));
        if (known === -1) return false;
        const kept = state.log.slice(0, args.prevIndex + known - state.snapshot.index);
        state.log = [...kept, ...args.entries.slice(known)];
        return true;
      }

      /** Returns the index after the log if the log is too short, and otherwise the start of the conflicting term. */
      function findRetryIndex(state: State, prevIndex: number): number {
        if (prevIndex > lastIndex(state)) return lastIndex(state) + 1;
        let index = prevIndex;
        while (index > state.commitIndex + 1 && termAt(state, index - 1) === termAt(state, prevIndex)) index--;
        return index;
      }

      async function handleSnapshot(state: State, args: SnapshotArgs, ctx: Context): Promise<Reply> {
        const { snapshot } = args;
        if (snapshot.index > state.lastApplied) {
          state.log = hasEntry(state, snapshot.index, snapshot.term) ? entriesAfter(state, snapshot.index) : [];
          state.snapshot = snapshot;
          restoreSnapshot(state);
          await ctx.persist();
        }
        return { term: args.term, ok: true };
      }

      // The log

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function lastTerm(state: State): number {
        return termAt(state, lastIndex(state)) ?? 0;
      }

      function termAt(state: State, index: number): number | undefined {
        return index === state.snapshot.index ? state.snapshot.term : state.log[index - state.snapshot.index - 1]?.term;
      }

      function entriesAfter(state: State, index: number): Entry[] {
        return state.log.slice(index - state.snapshot.index);
      }

      /** Whether the log has the current leader's entry. Discarded entries were committed, so they always match. */
      function hasEntry(state: State, index: number, term: number): boolean {
        return index < state.snapshot.index || termAt(state, index) === term;
      }

      // The state machine and its snapshots

      function commitThrough(state: State, index: number, ctx: Context): void {
        if (index <= state.commitIndex) return;
        const entries = entriesAfter(state, state.commitIndex).slice(0, index - state.commitIndex);
        state.commitIndex = index;
        for (const entry of entries) applyNext(state, entry, ctx);
        if (state.lastApplied - state.snapshot.index >= SNAPSHOT_INTERVAL) takeSnapshot(state, ctx);
      }

      function applyNext(state: State, entry: Entry, ctx: Context): void {
        const index = ++state.lastApplied;
        const result = entry.request === null ? null : executeOnce(state.machine, entry.request);
        ctx.apply(index, entry, result);
        const client = state.waiting.get(index);
        state.waiting.delete(index);
        if (client !== undefined && result !== null) ctx.reply(result, client);
      }

      function executeOnce(machine: Machine, request: KvRequest): KvReply {
        const session = machine.sessions.get(request.clientId);
        if (session !== undefined && request.seq === session.seq) return session.reply;
        if (session !== undefined && request.seq < session.seq) return { type: 'error', code: 13 };
        const reply = execute(machine.values, request);
        machine.sessions.set(request.clientId, { seq: request.seq, reply });
        return reply;
      }

      function execute(values: Map<string, Plain>, request: KvRequest): KvReply {
        if (request.type === 'write') {
          values.set(request.key, request.value);
          return { type: 'write_ok' };
        }
        const value = values.get(request.key);
        if (value === undefined) return { type: 'error', code: 20 };
        if (request.type === 'read') return { type: 'read_ok', value };
        if (value !== request.from) return { type: 'error', code: 22 };
        values.set(request.key, request.to);
        return { type: 'cas_ok' };
      }

      function takeSnapshot(state: State, ctx: Context): void {
        const index = state.lastApplied;
        const snapshot = { index, term: termAt(state, index) ?? 0, machine: copyMachine(state.machine) };
        state.log = entriesAfter(state, index);
        state.snapshot = snapshot;
        void ctx.persist();
      }

      function restoreSnapshot(state: State): void {
        state.machine = copyMachine(state.snapshot.machine);
        state.commitIndex = state.snapshot.index;
        state.lastApplied = state.snapshot.index;
      }

      function emptyMachine(): Machine {
        return { values: new Map(), sessions: new Map() };
      }

      /** Values and sessions are replaced but never changed, so it is enough to copy the two maps. */
      function copyMachine(machine: Machine): Machine {
        return { values: new Map(machine.values), sessions: new Map(machine.sessions) };
      }
solutions/electives/whole-raft/accepted/ticks.ts:
  - release: 0.1.0+de4fee02
    textDigest: eecdd463bf47350a1f352e31c6b1503b5dca5493
solutions/electives/whole-raft/real-bugs/async-replicators.ts:
  - release: 1.0.0
    textDigest: 2cb7b11e1e04d4b57ce7eeb1863cecaa297feb2c
solutions/electives/whole-raft/real-bugs/progress-tracker.ts:
  - release: 1.0.0
    textDigest: 0b0d5c0f3b265a47bacc2f6eb23d00e34e078f5b
solutions/electives/whole-raft/whole-raft.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: f2b977ef9ab96545db9410d316c724f88bf8f0cd
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for the whole-raft elective.
      //
      // The file follows the Raft paper: the state and the messages of Figure 2, then elections (§5.2), replication (§5.3),
      // commitment (§5.4), snapshots (§7, Figure 13) and clients (§8). It has no optimizations. Each request causes a write
      // and a message to every follower, and reads go through the log. Your scorecard can beat it.
      //
      // Every handler is synchronous. A message that follows ctx.persist() waits for the write, so nothing needs an await.

      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const HEARTBEAT_MS = 50;
      const ELECTION_TIMEOUT_MS_MIN = 150;
      const ELECTION_TIMEOUT_MS_MAX = 300;
      const ENTRIES_PER_MESSAGE = 10;
      const SNAPSHOT_EVERY = 10;

      const NOT_LEADER = 11;
      const OUTCOME_UNKNOWN = 13;
      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

      /** A server's state. It must be plain data. */
      interface State {
        // Persistent state on all servers.
        currentTerm: number;
        votedFor: NodeId | null;
        /** The entries after the snapshot. */
        log: Entry[];
        snapshot: Snapshot;

        // Volatile state on all servers.
        role: 'follower' | 'candidate' | 'leader';
        leaderId: NodeId | null;
        commitIndex: number;
        lastApplied: number;
        machine: Machine;

        // Volatile state on candidates.
        votes: Set<NodeId>;

        // Volatile state on leaders.
        nextIndex: Record<NodeId, number>;
        matchIndex: Record<NodeId, number>;
        /** The client requests that wait for a reply, by log index. */
        waiting: Map<number, RequestId>;
      }

      interface Entry {
        readonly term: number;
        /** Null in the no-op with which a leader starts its term. */
        readonly request: KvRequest | null;
      }

      interface Machine {
        values: Map<string, Plain>;
        /** Each client's latest request and its reply. */
        sessions: Map<string, { readonly seq: number; readonly reply: KvReply }>;
      }

      interface Snapshot {
        readonly lastIncludedIndex: number;
        readonly lastIncludedTerm: number;
        readonly machine: Machine;
      }

      interface RequestVote {
        readonly type: 'RequestVote';
        readonly term: number;
        readonly lastLogIndex: number;
        readonly lastLogTerm: number;
      }

      interface AppendEntries {
        readonly type: 'AppendEntries';
        readonly term: number;
        readonly prevLogIndex: number;
        readonly prevLogTerm: number;
        readonly entries: readonly Entry[];
        readonly leaderCommit: number;
      }

      interface InstallSnapshot {
        readonly type: 'InstallSnapshot';
        readonly term: number;
        readonly snapshot: Snapshot;
      }

      type Rpc = RequestVote | AppendEntries | InstallSnapshot;

      interface Reply {
        readonly term: number;
        /** For RequestVote, whether the vote is granted. */
        readonly success: boolean;
        /** When AppendEntries is rejected: the index from which the leader should send next. */
        readonly conflictIndex?: number;
      }

      /** Step 1. Returns the state of a server that has never run. After a restart, the disk's fields replace these. */
      export function fresh(_id: NodeId, _peers: readonly NodeId[]): State {
        return {
          currentTerm: 0,
          votedFor: null,
          log: [],
          snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: { values: new Map(), sessions: new Map() } },
          role: 'follower',
          leaderId: null,
          commitIndex: 0,
          lastApplied: 0,
          machine: { values: new Map(), sessions: new Map() },
          votes: new Set(),
          nextIndex: {},
          matchIndex: {},
          waiting: new Map(),
        };
      }

      /** Steps 1 to 5. Handles one event. For a `message` or `client` event, a returned value is the reply. */
      export function step(state: State, event: ServerEvent, ctx: Context): unknown {
        switch (event.kind) {
          case 'start':
            restoreSnapshot(state);
            return resetElectionTimer(ctx);
          case 'timer':
            return event.name === 'election' ? startElection(state, ctx) : sendHeartbeats(state, ctx);
          case 'message':
            return onRpc(state, event.from, event.message as Rpc, ctx);
          case 'reply':
            return onReply(state, event.from, event.request as Rpc, event.reply as Reply, ctx);
          case 'client':
            return onClientRequest(state, event.message, ctx);
          case 'durable':
            return undefined;
        }
      }

      /** Steps 1 and 2. Reports the server's term, whether it leads that term, and the index of its last applied entry. */
      export function status(state: State): Status {
        return { term: state.currentTerm, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      /** Step 3. Returns the names of the top-level fields that `ctx.persist()` writes. Only they survive a crash. */
      export function durableFields(): readonly string[] {
        return ['currentTerm', 'votedFor', 'log', 'snapshot'];
      }

      // Rules for all servers (§5.1).

      function onRpc(state: State, from: NodeId, rpc: Rpc, ctx: Context): Reply {
        observeTerm(state, rpc.term, ctx);
        if (rpc.term < state.currentTerm) return { term: state.currentTerm, success: false };
        if (rpc.type === 'RequestVote') return onRequestVote(state, from, rpc, ctx);
        // Only the leader of the current term sends the other two.
        state.role = 'follower';
        state.leaderId = from;
        resetElectionTimer(ctx);
        return rpc.type === 'AppendEntries' ? onAppendEntries(state, rpc, ctx) : onInstallSnapshot(state, rpc, ctx);
      }

      function onReply(state: State, from: NodeId, rpc: Rpc, reply: Reply, ctx: Context): void {
        observeTerm(state, reply.term, ctx);
        // A reply to a request of an earlier term says nothing about this term.
        if (rpc.term !== state.currentTerm) return;
        if (rpc.type === 'RequestVote') onVoteReply(state, from, reply, ctx);
        else if (state.role === 'leader') onReplicationReply(state, from, rpc, reply, ctx);
      }

      /** Becomes a follower if `term` is newer than the current term. */
      function observeTerm(state: State, term: number, ctx: Context): void {
        if (term <= state.currentTerm) return;
        if (state.role === 'leader') stopLeading(state, ctx);
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
        void ctx.persist();
      }

      function isMajority(count: number, ctx: Context): boolean {
        return 2 * count > ctx.peers.length + 1;
      }

      // The log. Its indices start at 1, and the snapshot replaces its first entries.

      function lastIndex(state: State): number {
        return state.snapshot.lastIncludedIndex + state.log.length;
      }

      /** Returns the position in `state.log` of the entry at `index`. */
      function positionOf(state: State, index: number): number {
        return index - state.snapshot.lastIncludedIndex - 1;
      }

      /** Returns undefined if the entry is missing, or if the snapshot has replaced it and is not its last entry. */
      function termAt(state: State, index: number): number | undefined {
        if (index === state.snapshot.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
        return state.log[positionOf(state, index)]?.term;
      }

      function lastTerm(state: State): number {
        return state.log.at(-1)?.term ?? state.snapshot.lastIncludedTerm;
      }

      // Leader election (§5.2).

      function resetElectionTimer(ctx: Context): void {
        const rangeMs = ELECTION_TIMEOUT_MS_MAX - ELECTION_TIMEOUT_MS_MIN;
        ctx.setTimer('election', ELECTION_TIMEOUT_MS_MIN + ctx.random() * rangeMs);
      }

      function startElection(state: State, ctx: Context): void {
        state.currentTerm++;
        state.votedFor = ctx.id;
        state.role = 'candidate';
        state.leaderId = null;
        state.votes = new Set([ctx.id]);
        void ctx.persist();
        resetElectionTimer(ctx);
        const request: RequestVote = {
          type: 'RequestVote',
          term: state.currentTerm,
          lastLogIndex: lastIndex(state),
          lastLogTerm: lastTerm(state),
        };
        for (const peer of ctx.peers) ctx.send(peer, request);
        // A single server is its own majority.
        if (isMajority(state.votes.size, ctx)) becomeLeader(state, ctx);
      }

      function onRequestVote(state: State, candidate: NodeId, request: RequestVote, ctx: Context): Reply {
        const mayVote = state.votedFor === null || state.votedFor === candidate;
        if (!mayVote || !isUpToDate(state, request)) return { term: state.currentTerm, success: false };
        state.votedFor = candidate;
        void ctx.persist();
        resetElectionTimer(ctx);
        return { term: state.currentTerm, success: true };
      }

      /** The election restriction (§5.4.1): whether the candidate's log is at least as up-to-date as this server's. */
      function isUpToDate(state: State, { lastLogTerm, lastLogIndex }: RequestVote): boolean {
        if (lastLogTerm !== lastTerm(state)) return lastLogTerm > lastTerm(state);
        return lastLogIndex >= lastIndex(state);
      }

      function onVoteReply(state: State, voter: NodeId, reply: Reply, ctx: Context): void {
        if (state.role !== 'candidate' || !reply.success) return;
        state.votes.add(voter);
        if (isMajority(state.votes.size, ctx)) becomeLeader(state, ctx);
      }

      function becomeLeader(state: State, ctx: Context): void {
        state.role = 'leader';
        state.leaderId = ctx.id;
        for (const peer of ctx.peers) {
          state.nextIndex[peer] = lastIndex(state) + 1;
          state.matchIndex[peer] = 0;
        }
        ctx.cancelTimer('election');
        ctx.setTimer('heartbeat', HEARTBEAT_MS);
        // Committing this no-op also commits the entries of earlier terms (§8).
        appendAndReplicate(state, null, ctx);
      }

      function stopLeading(state: State, ctx: Context): void {
        ctx.cancelTimer('heartbeat');
        resetElectionTimer(ctx);
        // The next leader may commit the waiting requests or overwrite them.
        for (const caller of state.waiting.values()) ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller);
        state.waiting.clear();
      }

      // Log replication (§5.3).

      function appendAndReplicate(state: State, request: KvRequest | null, ctx: Context): void {
        state.log.push({ term: state.currentTerm, request });
        void ctx.persist();
        for (const peer of ctx.peers) replicateTo(state, peer, ctx);
        advanceCommitIndex(state, ctx);
      }

      function sendHeartbeats(state: State, ctx: Context): void {
        ctx.setTimer('heartbeat', HEARTBEAT_MS);
        for (const peer of ctx.peers) replicateTo(state, peer, ctx);
      }

      /** Sends the follower its next entries, or the snapshot if that has replaced them. */
      function replicateTo(state: State, peer: NodeId, ctx: Context): void {
        const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
        const prevLogTerm = termAt(state, prevLogIndex);
        const { currentTerm: term, commitIndex: leaderCommit, snapshot } = state;
        const first = positionOf(state, prevLogIndex + 1);
        const entries = state.log.slice(first, first + ENTRIES_PER_MESSAGE);
        const rpc: Rpc =
          prevLogTerm === undefined
            ? { type: 'InstallSnapshot', term, snapshot }
            : { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit };
        ctx.send(peer, rpc);
      }

      function onAppendEntries(state: State, request: AppendEntries, ctx: Context): Reply {
        const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
        // The snapshot holds only committed entries, which match every later leader's.
        const { lastIncludedIndex } = state.snapshot;
        if (prevLogIndex > lastIncludedIndex && termAt(state, prevLogIndex) !== prevLogTerm)
          return { term: state.currentTerm, success: false, conflictIndex: findConflictIndex(state, prevLogIndex) };

        // A late message may hold entries that the log already has. Deleting what follows them could lose committed entries.
        const firstNew = entries.findIndex((entry, i) => {
          const index = prevLogIndex + 1 + i;
          return index > lastIncludedIndex && termAt(state, index) !== entry.term;
        });
        if (firstNew >= 0) {
          state.log.length = positionOf(state, prevLogIndex + 1 + firstNew);
          state.log.push(...entries.slice(firstNew));
          void ctx.persist();
        }
        // Entries after this message's may be left from another leader.
        commitUpTo(state, Math.min(leaderCommit, prevLogIndex + entries.length), ctx);
        return { term: state.currentTerm, success: true };
      }

      /** Lets the leader skip a whole conflicting term at once (§5.3, end). */
      function findConflictIndex(state: State, prevLogIndex: number): number {
        if (prevLogIndex > lastIndex(state)) return lastIndex(state) + 1;
        let index = prevLogIndex;
        while (index > state.commitIndex + 1 && termAt(state, index - 1) === termAt(state, prevLogIndex)) index--;
        return index;
      }

      function onReplicationReply(
        state: State,
        peer: NodeId,
        rpc: AppendEntries | InstallSnapshot,
        reply: Reply,
        ctx: Context,
      ): void {
        const matched = state.matchIndex[peer] ?? 0;
        if (!reply.success) {
          // Replies can be late or duplicated. Act only on a rejection of the current nextIndex, beyond what matches.
          if (rpc.type !== 'AppendEntries' || rpc.prevLogIndex + 1 !== state.nextIndex[peer]) return;
          if (rpc.prevLogIndex <= matched) return;
          state.nextIndex[peer] = Math.max(matched + 1, reply.conflictIndex ?? 1);
          return replicateTo(state, peer, ctx);
        }
        // The log may have grown since the request was sent, so only the request shows what the follower has.
        const stored = rpc.type === 'AppendEntries' ? rpc.prevLogIndex + rpc.entries.length : rpc.snapshot.lastIncludedIndex;
        if (stored <= matched) return;
        state.matchIndex[peer] = stored;
        state.nextIndex[peer] = stored + 1;
        advanceCommitIndex(state, ctx);
        // A follower that is catching up gets its next entries at once.
        const wasFull = rpc.type === 'InstallSnapshot' || rpc.entries.length === ENTRIES_PER_MESSAGE;
        if (wasFull && stored < lastIndex(state)) replicateTo(state, peer, ctx);
      }

      // Commitment (§5.3, §5.4.2).

      function advanceCommitIndex(state: State, ctx: Context): void {
        for (let index = lastIndex(state); index > state.commitIndex; index--) {
          // A majority is not enough for an entry of an earlier term (Figure 8).
          if (termAt(state, index) !== state.currentTerm) return;
          // The leader may count itself, because its replies and messages wait for its own write.
          const copies = 1 + ctx.peers.filter((peer) => (state.matchIndex[peer] ?? 0) >= index).length;
          if (isMajority(copies, ctx)) return commitUpTo(state, index, ctx);
        }
      }

      /** Raises commitIndex, applies the newly committed entries, and replies to the clients that wait for them. */
      function commitUpTo(state: State, index: number, ctx: Context): void {
        state.commitIndex = Math.max(state.commitIndex, index);
        while (state.lastApplied < state.commitIndex) {
          const next = ++state.lastApplied;
          const entry = state.log[positionOf(state, next)] as Entry;
          const reply = entry.request && executeOnce(state.machine, entry.request);
          ctx.apply(next, entry, reply);
          const caller = state.waiting.get(next);
          if (caller !== undefined) ctx.reply(reply, caller);
          state.waiting.delete(next);
        }
        if (state.lastApplied - state.snapshot.lastIncludedIndex >= SNAPSHOT_EVERY) takeSnapshot(state, ctx);
      }

      // Log compaction (§7).

      function takeSnapshot(state: State, ctx: Context): void {
        const lastIncludedTerm = termAt(state, state.lastApplied) as number;
        replaceSnapshot(
          state,
          { lastIncludedIndex: state.lastApplied, lastIncludedTerm, machine: copyOf(state.machine) },
          ctx,
        );
      }

      function onInstallSnapshot(state: State, { snapshot }: InstallSnapshot, ctx: Context): Reply {
        // A late snapshot would undo entries that this server has applied.
        if (snapshot.lastIncludedIndex > state.commitIndex) {
          replaceSnapshot(state, snapshot, ctx);
          restoreSnapshot(state);
        }
        return { term: state.currentTerm, success: true };
      }

      /** Saves the snapshot and the shortened log in one write. Later entries stay if the log has the snapshot's last entry. */
      function replaceSnapshot(state: State, snapshot: Snapshot, ctx: Context): void {
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        const hasLastEntry = termAt(state, lastIncludedIndex) === lastIncludedTerm;
        state.log = hasLastEntry ? state.log.slice(positionOf(state, lastIncludedIndex + 1)) : [];
        state.snapshot = snapshot;
        void ctx.persist();
      }

      function restoreSnapshot(state: State): void {
        state.machine = copyOf(state.snapshot.machine);
        state.commitIndex = state.snapshot.lastIncludedIndex;
        state.lastApplied = state.snapshot.lastIncludedIndex;
      }

      function copyOf({ values, sessions }: Machine): Machine {
        return { values: new Map(values), sessions: new Map(sessions) };
      }

      // Clients and the state machine (§8).

      function onClientRequest(state: State, request: KvRequest, ctx: Context): KvReply | undefined {
        if (state.role !== 'leader') return { type: 'error', code: NOT_LEADER, leaderId: state.leaderId };
        // Reads go through the log too. A deposed leader can't commit them, so it never returns a stale value.
        state.waiting.set(lastIndex(state) + 1, ctx.request as RequestId);
        appendAndReplicate(state, request, ctx);
        return undefined;
      }

      /** A retried request may be in the log several times. Only its first entry takes effect. */
      function executeOnce(machine: Machine, request: KvRequest): KvReply {
        const session = machine.sessions.get(request.clientId);
        if (session && request.seq === session.seq) return session.reply;
        // The client has given up on this request, and sent a later one.
        if (session && request.seq < session.seq) return { type: 'error', code: OUTCOME_UNKNOWN };
        const reply = execute(machine.values, request);
        machine.sessions.set(request.clientId, { seq: request.seq, reply });
        return reply;
      }

      function execute(values: Map<string, Plain>, request: KvRequest): KvReply {
        if (request.type === 'write') {
          values.set(request.key, request.value);
          return { type: 'write_ok' };
        }
        const value = values.get(request.key);
        if (value === undefined) return { type: 'error', code: KEY_MISSING };
        if (request.type === 'read') return { type: 'read_ok', value };
        if (value !== request.from) return { type: 'error', code: VALUE_DIFFERS };
        values.set(request.key, request.to);
        return { type: 'cas_ok' };
      }
