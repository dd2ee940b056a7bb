solutions/electives/whole-raft/accepted/handlers.ts:
  - release: 0.1.0+de4fee02
    text: |
      // Raft with synchronous message handlers, as in Maelstrom: between servers, every response is a message of its own.
      // Followers forward client requests to the leader. A new leader appends no no-op, and nextIndex backs off one entry
      // at a time. A server takes a snapshot when the JSON of its log exceeds a number of characters.

      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const HEARTBEAT_MS = 50;
      const MIN_ELECTION_MS = 200;
      const MAX_ENTRIES_PER_MESSAGE = 50;
      const MAX_LOG_CHARACTERS = 8000;

      type Entry = { term: number; request: KvRequest };
      type Session = { seq: number; reply: KvReply };
      type Machine = { values: Map<string, Plain>; sessions: Map<string, Session> };
      type Snapshot = { index: number; term: number; machine: Machine };
      type Progress = { nextIndex: number; matchIndex: number };

      type RequestVote = { type: 'request_vote'; term: number; lastIndex: number; lastTerm: number };
      type Vote = { type: 'vote'; term: number; granted: boolean };
      type Append = { type: 'append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
      type Install = { type: 'install'; term: number; snapshot: Snapshot };
      type Accepted = { type: 'accepted'; term: number; matchIndex: number };
      type Rejected = { type: 'rejected'; term: number; requestTerm: number; prevIndex: number };
      type Forward = { type: 'forward'; term: number; request: KvRequest };
      type Outcome = { type: 'outcome'; term: number; clientId: string; seq: number; reply: KvReply };
      type PeerMessage = RequestVote | Vote | Append | Install | Accepted | Rejected | Forward | Outcome;

      interface State {
        term: number;
        votedFor: NodeId | null;
        log: Entry[]; // the entries after the snapshot
        snapshot: Snapshot;

        role: 'follower' | 'candidate' | 'leader';
        leaderId: NodeId | null;
        votes: Set<NodeId>;
        progress: Map<NodeId, Progress>;
        commitIndex: number;
        lastApplied: number;
        machine: Machine;
        waiting: Map<string, { seq: number; id: RequestId }>; // by client: the request that this server must answer
        forwarders: Map<string, NodeId>; // by client: the server that last forwarded a request of that client
      }

      export function fresh(_id: NodeId, _peers: readonly NodeId[]): State {
        return {
          term: 0,
          votedFor: null,
          log: [],
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          role: 'follower',
          leaderId: null,
          votes: new Set(),
          progress: new Map(),
          commitIndex: 0,
          lastApplied: 0,
          machine: emptyMachine(),
          waiting: new Map(),
          forwarders: new Map(),
        };
      }

      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      export function durableFields(): readonly string[] {
        return ['term', 'votedFor', 'log', 'snapshot'];
      }

      export function step(state: State, event: ServerEvent<PeerMessage>, ctx: Context): void {
        switch (event.kind) {
          case 'start':
            restoreSnapshot(state);
            return restartElectionTimer(ctx);
          case 'timer':
            return event.name === 'election' ? startElection(state, ctx) : sendHeartbeats(state, ctx);
          case 'message':
            return onMessage(state, event.from, event.message, ctx);
          case 'client':
            return onClientRequest(state, event.message, ctx);
        }
      }

      function onMessage(state: State, from: NodeId, message: PeerMessage, ctx: Context): void {
        if (message.term > state.term) adoptTerm(state, message.term, ctx);
        switch (message.type) {
          case 'request_vote':
            return onRequestVote(state, from, message, ctx);
          case 'vote':
            return onVote(state, from, message, ctx);
          case 'append':
            return onAppend(state, from, message, ctx);
          case 'install':
            return onInstall(state, from, message, ctx);
          case 'accepted':
            return onAccepted(state, from, message, ctx);
          case 'rejected':
            return onRejected(state, from, message, ctx);
          case 'forward':
            return onForward(state, from, message, ctx);
          case 'outcome':
            return answerClient(state, message.clientId, message.seq, message.reply, ctx);
        }
      }

      /** Like ctx.send, but the compiler checks the message's fields. */
      function send(to: NodeId, message: PeerMessage, ctx: Context): void {
        ctx.send(to, message);
      }

      // The log

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function entryAt(state: State, index: number): Entry | undefined {
        return state.log[index - state.snapshot.index - 1];
      }

      function termAt(state: State, index: number): number | undefined {
        return index === state.snapshot.index ? state.snapshot.term : entryAt(state, index)?.term;
      }

      function lastTerm(state: State): number {
        return termAt(state, lastIndex(state)) ?? 0;
      }

      // Elections

      function majority(ctx: Context): number {
        return Math.floor((ctx.peers.length + 1) / 2) + 1;
      }

      function restartElectionTimer(ctx: Context): void {
        ctx.setTimer('election', MIN_ELECTION_MS * (1 + ctx.random()));
      }

      function adoptTerm(state: State, term: number, ctx: Context): void {
        if (state.role === 'leader') {
          ctx.cancelTimer('heartbeat');
          restartElectionTimer(ctx);
        }
        state.term = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
        void ctx.persist();
      }

      function startElection(state: State, ctx: Context): void {
        state.term += 1;
        state.votedFor = ctx.id;
        state.role = 'candidate';
        state.leaderId = null;
        state.votes = new Set();
        void ctx.persist();
        restartElectionTimer(ctx);
        for (const peer of ctx.peers) {
          send(peer, { type: 'request_vote', term: state.term, lastIndex: lastIndex(state), lastTerm: lastTerm(state) }, ctx);
        }
        countVote(state, ctx.id, ctx);
      }

      function onRequestVote(state: State, from: NodeId, message: RequestVote, ctx: Context): void {
        const mayVote = message.term === state.term && (state.votedFor === null || state.votedFor === from);
        const granted = mayVote && isUpToDate(state, message);
        if (granted) {
          state.votedFor = from;
          void ctx.persist();
          restartElectionTimer(ctx);
        }
        send(from, { type: 'vote', term: state.term, granted }, ctx);
      }

      function isUpToDate(state: State, candidate: RequestVote): boolean {
        if (candidate.lastTerm !== lastTerm(state)) return candidate.lastTerm > lastTerm(state);
        return candidate.lastIndex >= lastIndex(state);
      }

      function onVote(state: State, from: NodeId, message: Vote, ctx: Context): void {
        if (state.role === 'candidate' && message.term === state.term && message.granted) countVote(state, from, ctx);
      }

      function countVote(state: State, voter: NodeId, ctx: Context): void {
        state.votes.add(voter);
        if (state.votes.size >= majority(ctx)) becomeLeader(state, ctx);
      }

      function becomeLeader(state: State, ctx: Context): void {
        state.role = 'leader';
        state.leaderId = ctx.id;
        state.progress = new Map(ctx.peers.map((peer) => [peer, { nextIndex: lastIndex(state) + 1, matchIndex: 0 }]));
        ctx.cancelTimer('election');
        sendHeartbeats(state, ctx);
      }

      // Replication: the leader

      function sendHeartbeats(state: State, ctx: Context): void {
        replicateToAll(state, ctx);
        ctx.setTimer('heartbeat', HEARTBEAT_MS);
      }

      function replicateToAll(state: State, ctx: Context): void {
        for (const [peer, { nextIndex }] of state.progress) replicate(state, peer, nextIndex, ctx);
      }

      /** Sends the entries from nextIndex on, or the snapshot if they have been discarded. */
      function replicate(state: State, peer: NodeId, nextIndex: number, ctx: Context): void {
        const { term, snapshot } = state;
        const prevIndex = nextIndex - 1;
        const prevTerm = termAt(state, prevIndex);
        if (prevTerm === undefined) return send(peer, { type: 'install', term, snapshot }, ctx);
        const start = prevIndex - snapshot.index;
        const entries = state.log.slice(start, start + MAX_ENTRIES_PER_MESSAGE);
        send(peer, { type: 'append', term, prevIndex, prevTerm, entries, commit: state.commitIndex }, ctx);
      }

      function onAccepted(state: State, from: NodeId, message: Accepted, ctx: Context): void {
        if (state.role !== 'leader' || message.term !== state.term) return;
        const progress = state.progress.get(from);
        if (progress === undefined || message.matchIndex <= progress.matchIndex) return;
        progress.matchIndex = message.matchIndex;
        progress.nextIndex = message.matchIndex + 1;
        advanceCommitIndex(state, ctx);
        if (progress.nextIndex <= lastIndex(state)) replicate(state, from, progress.nextIndex, ctx);
      }

      /** Backs off by one entry, unless the rejection is a duplicate or answers an older request. */
      function onRejected(state: State, from: NodeId, message: Rejected, ctx: Context): void {
        if (state.role !== 'leader' || message.requestTerm !== state.term) return;
        const progress = state.progress.get(from);
        if (progress === undefined || message.prevIndex !== progress.nextIndex - 1) return;
        if (message.prevIndex <= progress.matchIndex) return;
        progress.nextIndex -= 1;
        replicate(state, from, progress.nextIndex, ctx);
      }

      function advanceCommitIndex(state: State, ctx: Context): void {
        const matches = [lastIndex(state), ...[...state.progress.values()].map((progress) => progress.matchIndex)];
        const index = matches.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
        if (termAt(state, index) === state.term) commitUpTo(state, index, ctx);
      }

      // Replication: the follower

      function followLeader(state: State, leaderId: NodeId, ctx: Context): void {
        state.role = 'follower';
        state.leaderId = leaderId;
        restartElectionTimer(ctx);
      }

      function reject(state: State, to: NodeId, requestTerm: number, prevIndex: number, ctx: Context): void {
        send(to, { type: 'rejected', term: state.term, requestTerm, prevIndex }, ctx);
      }

      function onAppend(state: State, from: NodeId, message: Append, ctx: Context): void {
        const { term, prevIndex, prevTerm, entries } = message;
        if (term < state.term) return reject(state, from, term, prevIndex, ctx);
        followLeader(state, from, ctx);
        // The snapshot's entries are committed, so they match the leader's.
        const matches = prevIndex < state.snapshot.index || termAt(state, prevIndex) === prevTerm;
        if (!matches) return reject(state, from, term, prevIndex, ctx);
        storeEntries(state, prevIndex + 1, entries, ctx);
        const matchIndex = prevIndex + entries.length;
        send(from, { type: 'accepted', term, matchIndex }, ctx);
        commitUpTo(state, Math.min(message.commit, matchIndex), ctx);
      }

      /** Adds the entries that the log lacks. It deletes entries only from the first conflict on. */
      function storeEntries(state: State, firstIndex: number, entries: readonly Entry[], ctx: Context): void {
        const firstNew = entries.findIndex(
          (entry, offset) => firstIndex + offset > state.snapshot.index && termAt(state, firstIndex + offset) !== entry.term,
        );
        if (firstNew === -1) return;
        const kept = state.log.slice(0, firstIndex + firstNew - state.snapshot.index - 1);
        state.log = [...kept, ...entries.slice(firstNew)];
        void ctx.persist();
      }

      // Client requests

      function onClientRequest(state: State, request: KvRequest, ctx: Context): void {
        if (state.leaderId === null) return ctx.reply({ type: 'error', code: 11, leaderId: null });
        const newestSeq = state.waiting.get(request.clientId)?.seq ?? request.seq;
        if (ctx.request === undefined || request.seq < newestSeq) return;
        state.waiting.set(request.clientId, { seq: request.seq, id: ctx.request });
        if (state.role === 'leader') propose(state, request, ctx);
        else send(state.leaderId, { type: 'forward', term: state.term, request }, ctx);
      }

      function onForward(state: State, from: NodeId, { request }: Forward, ctx: Context): void {
        if (state.role !== 'leader') {
          // Error 11 would be wrong: this server may have appended a duplicate of the message while it was the leader.
          return sendOutcome(state, from, request, { type: 'error', code: 13 }, ctx);
        }
        state.forwarders.set(request.clientId, from);
        propose(state, request, ctx);
      }

      function propose(state: State, request: KvRequest, ctx: Context): void {
        state.log.push({ term: state.term, request });
        void ctx.persist();
        replicateToAll(state, ctx);
        advanceCommitIndex(state, ctx);
      }

      function sendOutcome(state: State, to: NodeId, { clientId, seq }: KvRequest, reply: KvReply, ctx: Context): void {
        send(to, { type: 'outcome', term: state.term, clientId, seq, reply }, ctx);
      }

      /** Replies to the client, if it is waiting at this server for this very request. */
      function answerClient(state: State, clientId: string, seq: number, reply: KvReply, ctx: Context): void {
        const waiter = state.waiting.get(clientId);
        if (waiter === undefined || waiter.seq !== seq) return;
        state.waiting.delete(clientId);
        ctx.reply(reply, waiter.id);
      }

      /** Passes an applied request's result to its client, directly or through the server that forwarded it. */
      function deliverResult(state: State, request: KvRequest, result: KvReply, ctx: Context): void {
        answerClient(state, request.clientId, request.seq, result, ctx);
        const forwarder = state.forwarders.get(request.clientId);
        if (forwarder === undefined) return;
        state.forwarders.delete(request.clientId);
        sendOutcome(state, forwarder, request, result, ctx);
      }

      // The state machine

      function emptyMachine(): Machine {
        return { values: new Map(), sessions: new Map() };
      }

      /** A shallow copy is enough, because values and sessions are replaced and never changed. */
      function copyMachine(machine: Machine): Machine {
        return { values: new Map(machine.values), sessions: new Map(machine.sessions) };
      }

      function commitUpTo(state: State, index: number, ctx: Context): void {
        if (index <= state.commitIndex) return;
        state.commitIndex = index;
        while (state.lastApplied < state.commitIndex) applyNext(state, ctx);
        if (JSON.stringify(state.log).length > MAX_LOG_CHARACTERS) takeSnapshot(state, ctx);
      }

      function applyNext(state: State, ctx: Context): void {
        const index = state.lastApplied + 1;
        const entry = entryAt(state, index);
        if (entry === undefined) throw new Error(`The committed entry ${index} is not in the log.`);
        const result = executeOnce(state.machine, entry.request);
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        deliverResult(state, entry.request, result, ctx);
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

      // Snapshots

      function takeSnapshot(state: State, ctx: Context): void {
        const index = state.lastApplied;
        saveSnapshot(state, { index, term: termAt(state, index) ?? 0, machine: copyMachine(state.machine) }, ctx);
      }

      /** Replaces the start of the log. The later entries remain only if the log contains the snapshot's last entry. */
      function saveSnapshot(state: State, snapshot: Snapshot, ctx: Context): void {
        const matches = termAt(state, snapshot.index) === snapshot.term;
        state.log = matches ? state.log.slice(snapshot.index - state.snapshot.index) : [];
        state.snapshot = snapshot;
        void ctx.persist();
      }

      function restoreSnapshot(state: State): void {
        state.machine = copyMachine(state.snapshot.machine);
        state.commitIndex = state.snapshot.index;
        state.lastApplied = state.snapshot.index;
      }

      function onInstall(state: State, from: NodeId, { term, snapshot }: Install, ctx: Context): void {
        if (term < state.term) return reject(state, from, term, snapshot.index, ctx);
        followLeader(state, from, ctx);
        if (snapshot.index > state.lastApplied) {
          saveSnapshot(state, snapshot, ctx);
          restoreSnapshot(state);
        }
        send(from, { type: 'accepted', term, matchIndex: snapshot.index }, ctx);
      }
solutions/electives/whole-raft/accepted/pre-vote.ts:
  - release: 0.1.0+de4fee02
    text: |
      // A production-like Raft. Pre-vote and leader stickiness keep a returning server from deposing a healthy leader, and
      // CheckQuorum makes an isolated leader resign. The leader batches requests into one write and one message per follower,
      // pipelines those messages with an optimistic nextIndex, and sends them before its own write, so that the two overlap.

      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const MIN_ELECTION_MS = 200;
      const HEARTBEAT_MS = 50;
      const CHECK_QUORUM_MS = 2 * MIN_ELECTION_MS;
      const BATCH_MS = 2;
      const MAX_ENTRIES_PER_MESSAGE = 64;
      const SNAPSHOT_EVERY = 16;

      /** A log entry. The request of a no-op is null. */
      type Entry = { term: number; request: KvRequest | null };
      type Session = { seq: number; reply: KvReply };
      type Machine = { values: Map<string, Plain>; sessions: Map<string, Session> };
      type Snapshot = { index: number; term: number; machine: Machine };

      /** `term` is always the sender's current term. So a pre-vote asks about the term after it. */
      type VoteRequest = { type: 'preVote' | 'vote'; term: number; lastIndex: number; lastTerm: number };
      type Append = { type: 'append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
      type Install = { type: 'install'; term: number; snapshot: Snapshot };
      type PeerRequest = VoteRequest | Append | Install;

      /** If a follower rejects an append, `retryFrom` is the index at which the leader should try again. */
      type PeerReply = { term: number; ok: boolean; retryFrom?: number };

      /** What the leader knows about one follower. */
      interface Progress {
        nextIndex: number; // the first entry not yet sent; it advances without waiting for a reply
        matchIndex: number; // the last entry known to be on the follower's disk
        active: boolean; // whether the follower has replied since the last quorum check
      }

      interface State {
        term: number;
        votedFor: NodeId | null;
        snapshot: Snapshot;
        log: Entry[]; // the entries after the snapshot

        role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
        leaderId: NodeId | null; // a leader that was heard recently; while there is one, this server refuses to vote
        votes: Set<NodeId>;
        commitIndex: number;
        lastApplied: number;
        machine: Machine;

        progress: Map<NodeId, Progress>;
        batch: { request: KvRequest; replyTo: RequestId }[]; // requests that are not yet in the log
        waiting: Map<number, RequestId>; // requests in the log, by index
      }

      export function fresh(): State {
        return {
          term: 0,
          votedFor: null,
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          log: [],
          role: 'follower',
          leaderId: null,
          votes: new Set(),
          commitIndex: 0,
          lastApplied: 0,
          machine: emptyMachine(),
          progress: new Map(),
          batch: [],
          waiting: new Map(),
        };
      }

      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      export function durableFields(): readonly string[] {
        return ['term', 'votedFor', 'snapshot', 'log'];
      }

      // Events

      export function step(state: State, event: ServerEvent<PeerRequest, PeerReply>, ctx: Context): unknown {
        switch (event.kind) {
          case 'start':
            return onStart(state, ctx);
          case 'timer':
            return onTimer(state, event.name, ctx);
          case 'message':
            return onMessage(state, event.from, event.message, ctx);
          case 'reply':
            return onReply(state, event.from, event.request, event.reply, ctx);
          case 'client':
            return onClient(state, event.message, ctx);
          case 'durable':
            return; // Every effect after a ctx.persist() already waits for that write.
        }
      }

      function onStart(state: State, ctx: Context): void {
        restoreSnapshot(state);
        restartElectionTimer(ctx);
      }

      function onTimer(state: State, name: string, ctx: Context): void {
        if (state.role === 'leader') {
          if (name === 'heartbeat') sendHeartbeats(state, ctx);
          if (name === 'checkQuorum') checkQuorum(state, ctx);
          if (name === 'batch') flushBatch(state, ctx);
        } else {
          if (name === 'election') startPreVote(state, ctx);
          if (name === 'leaderSilent') state.leaderId = null;
        }
      }

      function onMessage(state: State, from: NodeId, message: PeerRequest, ctx: Context): PeerReply {
        if (message.term < state.term) return { term: state.term, ok: false };
        switch (message.type) {
          case 'preVote':
            return { term: state.term, ok: state.leaderId === null && isUpToDate(state, message) };
          case 'vote':
            return onVoteRequest(state, from, message, ctx);
          case 'append':
            followLeader(state, from, message.term, ctx);
            return onAppend(state, message, ctx);
          case 'install':
            followLeader(state, from, message.term, ctx);
            return onInstall(state, message.snapshot, ctx);
        }
      }

      function onReply(state: State, from: NodeId, request: PeerRequest, reply: PeerReply, ctx: Context): void {
        adoptTerm(state, reply.term, ctx);
        if (request.term !== state.term) return;
        switch (request.type) {
          case 'preVote':
            if (state.role === 'preCandidate' && reply.ok) countVote(state, from, ctx);
            return;
          case 'vote':
            if (state.role === 'candidate' && reply.ok) countVote(state, from, ctx);
            return;
          default:
            if (state.role === 'leader') onReplicationReply(state, from, request, reply, ctx);
        }
      }

      // Terms and roles

      function majority(ctx: Context): number {
        return Math.floor((ctx.peers.length + 1) / 2) + 1;
      }

      function restartElectionTimer(ctx: Context): void {
        ctx.setTimer('election', MIN_ELECTION_MS * (1 + ctx.random()));
      }

      /** Moves to `term` if it is higher than the current term. */
      function adoptTerm(state: State, term: number, ctx: Context): void {
        if (term <= state.term) return;
        state.term = term;
        state.votedFor = null;
        void ctx.persist();
        becomeFollower(state, ctx);
      }

      function becomeFollower(state: State, ctx: Context): void {
        if (state.role === 'leader') {
          for (const timer of ['heartbeat', 'checkQuorum', 'batch']) ctx.cancelTimer(timer);
          releaseClients(state, ctx);
          restartElectionTimer(ctx);
        }
        state.role = 'follower';
        state.leaderId = null;
      }

      function followLeader(state: State, leader: NodeId, term: number, ctx: Context): void {
        adoptTerm(state, term, ctx);
        state.role = 'follower';
        state.leaderId = leader;
        ctx.setTimer('leaderSilent', MIN_ELECTION_MS - HEARTBEAT_MS);
        restartElectionTimer(ctx);
      }

      /** A leader that no longer hears from a majority resigns. Otherwise stickiness could block its successor. */
      function checkQuorum(state: State, ctx: Context): void {
        const followers = [...state.progress.values()];
        if (followers.filter((follower) => follower.active).length + 1 < majority(ctx)) return becomeFollower(state, ctx);
        for (const follower of followers) follower.active = false;
        ctx.setTimer('checkQuorum', CHECK_QUORUM_MS);
      }

      // Elections

      /** Asks whether this server could win the next term. That changes no term and no vote. */
      function startPreVote(state: State, ctx: Context): void {
        state.role = 'preCandidate';
        state.leaderId = null;
        requestVotes(state, 'preVote', ctx);
      }

      function startElection(state: State, ctx: Context): void {
        state.role = 'candidate';
        state.term += 1;
        state.votedFor = ctx.id;
        void ctx.persist();
        requestVotes(state, 'vote', ctx);
      }

      function requestVotes(state: State, type: VoteRequest['type'], ctx: Context): void {
        restartElectionTimer(ctx);
        const request: VoteRequest = { type, term: state.term, lastIndex: lastIndex(state), lastTerm: lastTerm(state) };
        for (const peer of ctx.peers) ctx.send(peer, request);
        state.votes = new Set();
        countVote(state, ctx.id, ctx);
      }

      function countVote(state: State, voter: NodeId, ctx: Context): void {
        state.votes.add(voter);
        if (state.votes.size < majority(ctx)) return;
        if (state.role === 'preCandidate') startElection(state, ctx);
        else becomeLeader(state, ctx);
      }

      function onVoteRequest(state: State, candidate: NodeId, request: VoteRequest, ctx: Context): PeerReply {
        // Stickiness: a server with a live leader doesn't even adopt the candidate's term.
        if (state.leaderId !== null) return { term: state.term, ok: false };
        adoptTerm(state, request.term, ctx);
        const ok = (state.votedFor === null || state.votedFor === candidate) && isUpToDate(state, request);
        if (ok) {
          state.role = 'follower';
          state.votedFor = candidate;
          void ctx.persist();
          restartElectionTimer(ctx);
        }
        return { term: state.term, ok };
      }

      function isUpToDate(state: State, request: VoteRequest): boolean {
        if (request.lastTerm !== lastTerm(state)) return request.lastTerm > lastTerm(state);
        return request.lastIndex >= lastIndex(state);
      }

      function becomeLeader(state: State, ctx: Context): void {
        state.role = 'leader';
        state.leaderId = ctx.id;
        const nextIndex = lastIndex(state) + 1;
        state.progress = new Map(ctx.peers.map((peer) => [peer, { nextIndex, matchIndex: 0, active: false }]));
        ctx.cancelTimer('election');
        ctx.cancelTimer('leaderSilent');
        ctx.setTimer('checkQuorum', CHECK_QUORUM_MS);
        state.log.push({ term: state.term, request: null });
        publishEntries(state, ctx);
      }

      // Client requests

      function onClient(state: State, request: KvRequest, ctx: Context): void {
        if (state.role !== 'leader') return ctx.reply({ type: 'error', code: 11, leaderId: state.leaderId });
        if (ctx.request === undefined) return;
        if (state.batch.length === 0) ctx.setTimer('batch', BATCH_MS);
        state.batch.push({ request, replyTo: ctx.request });
      }

      function flushBatch(state: State, ctx: Context): void {
        for (const { request, replyTo } of state.batch.splice(0)) {
          state.log.push({ term: state.term, request });
          state.waiting.set(lastIndex(state), replyTo);
        }
        publishEntries(state, ctx);
      }

      /** Answers the clients of a departing leader. A request that reached the log may still take effect. */
      function releaseClients(state: State, ctx: Context): void {
        for (const { replyTo } of state.batch) ctx.reply({ type: 'error', code: 11, leaderId: null }, replyTo);
        for (const replyTo of state.waiting.values()) ctx.reply({ type: 'error', code: 13 }, replyTo);
        state.batch = [];
        state.waiting.clear();
      }

      // Replication: the leader

      /** Sends new entries first and writes them second, so that the messages don't wait for the leader's disk. */
      function publishEntries(state: State, ctx: Context): void {
        sendHeartbeats(state, ctx);
        void ctx.persist();
        advanceCommit(state, ctx);
      }

      /** Sends each follower its unsent entries, if any. A follower that has missed a message rejects this one. */
      function sendHeartbeats(state: State, ctx: Context): void {
        for (const [peer, progress] of state.progress) replicate(state, peer, progress, ctx);
        ctx.setTimer('heartbeat', HEARTBEAT_MS);
      }

      function replicate(state: State, peer: NodeId, progress: Progress, ctx: Context): void {
        const request = nextRequest(state, progress.nextIndex - 1);
        ctx.send(peer, request);
        progress.nextIndex = endOf(request) + 1;
      }

      function nextRequest(state: State, prevIndex: number): Append | Install {
        const prevTerm = termAt(state, prevIndex);
        if (prevTerm === undefined) return { type: 'install', term: state.term, snapshot: state.snapshot };
        const entries = entriesAfter(state, prevIndex).slice(0, MAX_ENTRIES_PER_MESSAGE);
        return { type: 'append', term: state.term, prevIndex, prevTerm, entries, commit: state.commitIndex };
      }

      /** The index up to which a follower matches the leader once it has accepted this request. */
      function endOf(request: Append | Install): number {
        return request.type === 'install' ? request.snapshot.index : request.prevIndex + request.entries.length;
      }

      function onReplicationReply(state: State, peer: NodeId, sent: Append | Install, reply: PeerReply, ctx: Context): void {
        const progress = state.progress.get(peer);
        if (progress === undefined) return;
        progress.active = true;
        if (reply.ok) {
          progress.matchIndex = Math.max(progress.matchIndex, endOf(sent));
          progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
          advanceCommit(state, ctx);
        } else if (reply.retryFrom !== undefined && reply.retryFrom > progress.matchIndex) {
          // Any other rejection is outdated: the follower has since confirmed the entry that it asked for.
          progress.nextIndex = Math.min(progress.nextIndex, reply.retryFrom);
        }
        if (progress.nextIndex <= lastIndex(state)) replicate(state, peer, progress, ctx);
      }

      /** The leader counts its whole log: all of it has been passed to a write, and later effects wait for that write. */
      function advanceCommit(state: State, ctx: Context): void {
        const copies = [lastIndex(state), ...[...state.progress.values()].map((follower) => follower.matchIndex)];
        const index = copies.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
        if (termAt(state, index) === state.term) commitUpTo(state, index, ctx);
      }

      // Replication: the follower

      function onAppend(state: State, append: Append, ctx: Context): PeerReply {
        // Entries in the snapshot are committed, so they match the leader's.
        if (append.prevIndex >= state.snapshot.index && termAt(state, append.prevIndex) !== append.prevTerm) {
          return { term: state.term, ok: false, retryFrom: retryIndex(state, append.prevIndex) };
        }
        storeEntries(state, append, ctx);
        commitUpTo(state, Math.min(append.commit, endOf(append)), ctx);
        return { term: state.term, ok: true };
      }

      /** Returns the index after the log if the log is too short. Otherwise skips back over the conflicting term. */
      function retryIndex(state: State, prevIndex: number): number {
        if (prevIndex > lastIndex(state)) return lastIndex(state) + 1;
        let index = prevIndex;
        while (index > state.commitIndex + 1 && termAt(state, index - 1) === termAt(state, prevIndex)) index -= 1;
        return index;
      }

      function storeEntries(state: State, { prevIndex, entries }: Append, ctx: Context): void {
        const firstNew = entries.findIndex((entry, offset) => {
          const index = prevIndex + 1 + offset;
          return index > state.snapshot.index && termAt(state, index) !== entry.term;
        });
        if (firstNew === -1) return;
        state.log = [...state.log.slice(0, prevIndex + firstNew - state.snapshot.index), ...entries.slice(firstNew)];
        void ctx.persist();
      }

      // The log

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function lastTerm(state: State): number {
        return termAt(state, lastIndex(state)) ?? 0;
      }

      function entryAt(state: State, index: number): Entry | undefined {
        return state.log[index - state.snapshot.index - 1];
      }

      function termAt(state: State, index: number): number | undefined {
        return index === state.snapshot.index ? state.snapshot.term : entryAt(state, index)?.term;
      }

      function entriesAfter(state: State, index: number): Entry[] {
        return state.log.slice(index - state.snapshot.index);
      }

      // The state machine

      function commitUpTo(state: State, index: number, ctx: Context): void {
        state.commitIndex = Math.max(state.commitIndex, index);
        while (state.lastApplied < state.commitIndex) applyNext(state, ctx);
        if (state.lastApplied - state.snapshot.index >= SNAPSHOT_EVERY) takeSnapshot(state, ctx);
      }

      function applyNext(state: State, ctx: Context): void {
        const index = state.lastApplied + 1;
        const entry = entryAt(state, index);
        if (entry === undefined) throw new Error(`Committed entry ${index} is missing.`);
        const result = entry.request === null ? null : executeOnce(state.machine, entry.request);
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        const replyTo = state.waiting.get(index);
        state.waiting.delete(index);
        if (replyTo !== undefined && result !== null) ctx.reply(result, replyTo);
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

      function emptyMachine(): Machine {
        return { values: new Map(), sessions: new Map() };
      }

      /** Values and sessions are replaced but never changed in place, so it is enough to copy the two maps. */
      function copyMachine(machine: Machine): Machine {
        return { values: new Map(machine.values), sessions: new Map(machine.sessions) };
      }

      // Snapshots

      function takeSnapshot(state: State, ctx: Context): void {
        const index = state.lastApplied;
        const snapshot = { index, term: termAt(state, index) ?? 0, machine: copyMachine(state.machine) };
        state.log = entriesAfter(state, index);
        state.snapshot = snapshot;
        void ctx.persist();
      }

      function onInstall(state: State, snapshot: Snapshot, ctx: Context): PeerReply {
        if (snapshot.index > state.commitIndex) {
          // If the log agrees with the snapshot, its later entries must stay: the leader may have counted them.
          state.log = termAt(state, snapshot.index) === snapshot.term ? entriesAfter(state, snapshot.index) : [];
          state.snapshot = snapshot;
          restoreSnapshot(state);
          void ctx.persist();
        }
        return { term: state.term, ok: true };
      }

      function restoreSnapshot(state: State): void {
        state.machine = copyMachine(state.snapshot.machine);
        state.commitIndex = state.snapshot.index;
        state.lastApplied = state.snapshot.index;
      }
solutions/electives/whole-raft/accepted/rpc-loops.ts:
  - release: 0.1.0+8bdb4d0c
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

      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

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
    text: |
      // A tick-driven Raft, in the style of etcd's library. One timer repeats, and all timeouts are counted in its ticks.
      // Handlers only change the state and fill an outbox. Each tick persists if needed, flushes the outbox and applies the
      // committed entries, so writes and messages are batched. Reads bypass the log with ReadIndex (thesis, section 6.4).

      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const TICK_MS = 10;
      const HEARTBEAT_TICKS = 5;
      const MIN_ELECTION_TICKS = 20;
      const SNAPSHOT_INTERVAL = 10;

      interface Entry {
        readonly term: number;
        readonly request: KvRequest | null; // null for a no-op
      }

      interface Machine {
        readonly data: Map<string, Plain>;
        readonly sessions: Map<string, { readonly seq: number; readonly reply: KvReply }>;
      }

      interface Snapshot {
        readonly index: number;
        readonly term: number;
        readonly machine: Machine;
      }

      /** All messages are one-way. `round` numbers the leader's broadcasts, and a follower echoes it to confirm reads. */
      type Body =
        | { type: 'requestVote'; lastIndex: number; lastTerm: number }
        | { type: 'voteGranted' }
        | { type: 'append'; round: number; prevIndex: number; prevTerm: number; entries: Entry[]; commitIndex: number }
        | { type: 'snapshot'; round: number; snapshot: Snapshot }
        | { type: 'accepted'; round: number; matchIndex: number }
        | { type: 'rejected'; round: number; retryIndex: number }
        | { type: 'newerTerm' };
      type RaftMessage = Body & { term: number };
      type BodyOf<Type extends Body['type']> = Extract<Body, { type: Type }>;

      type Outgoing =
        | { kind: 'message'; to: NodeId; message: RaftMessage }
        | { kind: 'reply'; to: RequestId; reply: KvReply };

      /** What a leader knows about one follower. */
      interface Progress {
        nextIndex: number;
        matchIndex: number;
        round: number; // the latest round that the follower has answered
      }

      /** A read waits until a majority has answered `round`, and the leader has applied `index`. */
      interface PendingRead {
        readonly requestId: RequestId;
        readonly key: string;
        readonly round: number;
        readonly index: number;
      }

      interface Leader {
        readonly name: 'leader';
        readonly noOpIndex: number;
        readonly progress: Map<NodeId, Progress>;
        readonly writes: Map<number, RequestId>; // the waiting clients, by log index
        reads: PendingRead[];
        round: number;
        heartbeatElapsed: number;
      }

      type Role = { name: 'follower'; leaderId: NodeId | null } | { name: 'candidate'; votes: Set<NodeId> } | Leader;

      interface State {
        readonly id: NodeId;
        readonly peers: readonly NodeId[];
        term: number;
        votedFor: NodeId | null;
        snapshot: Snapshot;
        log: Entry[]; // the entries after the snapshot
        dirty: boolean; // whether a durable field has changed since the last write
        outbox: Outgoing[];
        role: Role;
        electionElapsed: number;
        electionTimeout: number;
        commitIndex: number;
        lastApplied: number;
        machine: Machine;
      }

      export function fresh(id: NodeId, peers: readonly NodeId[]): State {
        return {
          id,
          peers: peers.filter((peer) => peer !== id),
          term: 0,
          votedFor: null,
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          log: [],
          dirty: false,
          outbox: [],
          role: { name: 'follower', leaderId: null },
          electionElapsed: 0,
          electionTimeout: MIN_ELECTION_TICKS,
          commitIndex: 0,
          lastApplied: 0,
          machine: emptyMachine(),
        };
      }

      export function durableFields(): readonly string[] {
        return ['term', 'votedFor', 'snapshot', 'log'];
      }

      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role.name === 'leader', lastApplied: state.lastApplied };
      }

      export function step(state: State, event: ServerEvent<RaftMessage>, ctx: Context): void {
        if (event.kind === 'start') start(state, ctx);
        else if (event.kind === 'timer') tick(state, ctx);
        else if (event.kind === 'message') onMessage(state, event.from, event.message);
        else if (event.kind === 'client' && ctx.request !== undefined) onClient(state, event.message, ctx.request);
      }

      // The tick

      function start(state: State, ctx: Context): void {
        restoreSnapshot(state);
        drawElectionTimeout(state, ctx);
        ctx.setTimer('tick', TICK_MS);
      }

      function tick(state: State, ctx: Context): void {
        ctx.setTimer('tick', TICK_MS);
        if (state.role.name === 'leader') tickLeader(state, state.role);
        else tickElection(state, ctx);
        persistIfDirty(state, ctx);
        flushOutbox(state, ctx);
        if (state.role.name === 'leader') advanceCommitIndex(state, state.role);
        applyCommitted(state, ctx);
        if (state.role.name === 'leader') serveReads(state, state.role, ctx);
        compactLog(state);
      }

      /** Everything that the tick sends or applies afterwards waits for this write. */
      function persistIfDirty(state: State, ctx: Context): void {
        if (!state.dirty) return;
        state.dirty = false;
        void ctx.persist();
      }

      function flushOutbox(state: State, ctx: Context): void {
        for (const item of state.outbox.splice(0)) {
          if (item.kind === 'message') ctx.send(item.to, item.message);
          else ctx.reply(item.reply, item.to);
        }
      }

      function queueMessage(state: State, to: NodeId, body: Body): void {
        state.outbox.push({ kind: 'message', to, message: { ...body, term: state.term } });
      }

      function queueReply(state: State, to: RequestId, reply: KvReply): void {
        state.outbox.push({ kind: 'reply', to, reply });
      }

      // Terms and messages

      function onMessage(state: State, from: NodeId, message: RaftMessage): void {
        if (message.term > state.term) adoptTerm(state, message.term);
        if (message.term === state.term) dispatch(state, from, message);
        else queueMessage(state, from, { type: 'newerTerm' });
      }

      /** Handles a message of the current term. */
      function dispatch(state: State, from: NodeId, body: Body): void {
        switch (body.type) {
          case 'requestVote':
            return onRequestVote(state, from, body);
          case 'voteGranted':
            return countVote(state, from);
          case 'append':
            return onAppend(state, from, body);
          case 'snapshot':
            return onSnapshot(state, from, body);
          case 'accepted':
          case 'rejected':
            return onFollowerAnswer(state, from, body);
          case 'newerTerm':
            return; // only its term matters
        }
      }

      function adoptTerm(state: State, term: number): void {
        if (state.role.name === 'leader') releaseClients(state, state.role);
        state.term = term;
        state.votedFor = null;
        state.role = { name: 'follower', leaderId: null };
        state.dirty = true;
      }

      function follow(state: State, leaderId: NodeId): void {
        state.role = { name: 'follower', leaderId };
        state.electionElapsed = 0;
      }

      function majority(state: State): number {
        return Math.floor((state.peers.length + 1) / 2) + 1;
      }

      // Elections

      function drawElectionTimeout(state: State, ctx: Context): void {
        state.electionElapsed = 0;
        state.electionTimeout = Math.floor(MIN_ELECTION_TICKS * (1 + ctx.random()));
      }

      function tickElection(state: State, ctx: Context): void {
        state.electionElapsed += 1;
        if (state.electionElapsed < state.electionTimeout) return;
        drawElectionTimeout(state, ctx);
        campaign(state);
      }

      function campaign(state: State): void {
        adoptTerm(state, state.term + 1);
        state.votedFor = state.id;
        state.role = { name: 'candidate', votes: new Set() };
        for (const peer of state.peers) {
          queueMessage(state, peer, { type: 'requestVote', lastIndex: lastIndex(state), lastTerm: lastTerm(state) });
        }
        countVote(state, state.id);
      }

      function onRequestVote(state: State, from: NodeId, request: BodyOf<'requestVote'>): void {
        if (state.votedFor !== null && state.votedFor !== from) return;
        if (request.lastTerm < lastTerm(state)) return;
        if (request.lastTerm === lastTerm(state) && request.lastIndex < lastIndex(state)) return;
        state.votedFor = from;
        state.dirty = true;
        state.electionElapsed = 0;
        queueMessage(state, from, { type: 'voteGranted' });
      }

      function countVote(state: State, voter: NodeId): void {
        if (state.role.name !== 'candidate') return;
        state.role.votes.add(voter);
        if (state.role.votes.size >= majority(state)) becomeLeader(state);
      }

      function becomeLeader(state: State): void {
        appendEntry(state, { term: state.term, request: null });
        const noOpIndex = lastIndex(state);
        const progress = new Map(state.peers.map((peer) => [peer, { nextIndex: noOpIndex, matchIndex: 0, round: 0 }]));
        state.role = { name: 'leader', noOpIndex, progress, writes: new Map(), reads: [], round: 0, heartbeatElapsed: 0 };
        state.electionElapsed = 0;
      }

      // Replication at the leader

      /** Broadcasts if a heartbeat is due or a read needs a new round. Otherwise, it sends only unsent entries. */
      function tickLeader(state: State, leader: Leader): void {
        leader.heartbeatElapsed += 1;
        const hasNewRead = leader.reads.some((read) => read.round > leader.round);
        const broadcast = hasNewRead || leader.heartbeatElapsed >= HEARTBEAT_TICKS;
        if (broadcast) {
          leader.heartbeatElapsed = 0;
          leader.round += 1;
        }
        for (const [peer, progress] of leader.progress) {
          if (!broadcast && progress.nextIndex > lastIndex(state)) continue;
          const body = replicationMessage(state, progress.nextIndex, leader.round);
          queueMessage(state, peer, body);
          // Assume that the message arrives. If it is lost, the follower rejects the next one.
          progress.nextIndex = (body.type === 'snapshot' ? state.snapshot.index : lastIndex(state)) + 1;
        }
      }

      function replicationMessage(state: State, nextIndex: number, round: number): Body {
        const prevIndex = nextIndex - 1;
        const prevTerm = termAt(state, prevIndex);
        if (prevTerm === undefined) return { type: 'snapshot', round, snapshot: state.snapshot };
        const entries = entriesAfter(state, prevIndex);
        return { type: 'append', round, prevIndex, prevTerm, entries, commitIndex: state.commitIndex };
      }

      function onFollowerAnswer(state: State, from: NodeId, answer: BodyOf<'accepted' | 'rejected'>): void {
        const progress = state.role.name === 'leader' ? state.role.progress.get(from) : undefined;
        if (progress === undefined) return;
        progress.round = Math.max(progress.round, answer.round);
        if (answer.type === 'accepted') progress.matchIndex = Math.max(progress.matchIndex, answer.matchIndex);
        else progress.nextIndex = Math.min(progress.nextIndex, answer.retryIndex);
        progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
      }

      /** Runs after the tick's write, so the leader may count its whole log. */
      function advanceCommitIndex(state: State, leader: Leader): void {
        const index = reachedByMajority(state, leader, 'matchIndex', lastIndex(state));
        if (index > state.commitIndex && termAt(state, index) === state.term) state.commitIndex = index;
      }

      /** Returns the highest value of `field` that a majority has reached. `own` is the leader's value. */
      function reachedByMajority(state: State, leader: Leader, field: 'matchIndex' | 'round', own: number): number {
        const values = [own, ...[...leader.progress.values()].map((progress) => progress[field])];
        return values.sort((a, b) => b - a)[majority(state) - 1] ?? 0;
      }

      // Replication at a follower

      function onAppend(state: State, from: NodeId, append: BodyOf<'append'>): void {
        follow(state, from);
        const { round, prevIndex, prevTerm, entries } = append;
        if (!matches(state, prevIndex, prevTerm)) {
          const retryAfter = prevIndex > lastIndex(state) ? lastIndex(state) : state.commitIndex;
          queueMessage(state, from, { type: 'rejected', round, retryIndex: retryAfter + 1 });
          return;
        }
        mergeEntries(state, prevIndex, entries);
        const matchIndex = prevIndex + entries.length;
        state.commitIndex = Math.max(state.commitIndex, Math.min(append.commitIndex, matchIndex));
        queueMessage(state, from, { type: 'accepted', round, matchIndex });
      }

      /** Deletes entries only at a conflict, so a late message never shortens the log. */
      function mergeEntries(state: State, prevIndex: number, entries: readonly Entry[]): void {
        for (const [offset, entry] of entries.entries()) {
          const index = prevIndex + 1 + offset;
          if (matches(state, index, entry.term)) continue;
          state.log.splice(index - state.snapshot.index - 1);
          appendEntry(state, entry);
        }
      }

      function onSnapshot(state: State, from: NodeId, { round, snapshot }: BodyOf<'snapshot'>): void {
        follow(state, from);
        if (snapshot.index > state.commitIndex) {
          saveSnapshot(state, snapshot);
          restoreSnapshot(state);
        }
        queueMessage(state, from, { type: 'accepted', round, matchIndex: snapshot.index });
      }

      // Clients

      function onClient(state: State, request: KvRequest, requestId: RequestId): void {
        const { role } = state;
        if (role.name !== 'leader') {
          const leaderId = role.name === 'follower' ? role.leaderId : null;
          queueReply(state, requestId, { type: 'error', code: 11, leaderId });
        } else if (request.type === 'read') {
          // Until its no-op commits, a new leader's commit index may be behind that of the previous leader.
          const index = Math.max(state.commitIndex, role.noOpIndex);
          role.reads.push({ requestId, key: request.key, round: role.round + 1, index });
        } else {
          appendEntry(state, { term: state.term, request });
          role.writes.set(lastIndex(state), requestId);
        }
      }

      function serveReads(state: State, leader: Leader, ctx: Context): void {
        const confirmedRound = reachedByMajority(state, leader, 'round', leader.round);
        const isReady = (read: PendingRead): boolean => read.round <= confirmedRound && read.index <= state.lastApplied;
        for (const read of leader.reads.filter(isReady)) ctx.reply(readKey(state.machine, read.key), read.requestId);
        leader.reads = leader.reads.filter((read) => !isReady(read));
      }

      /** A deposed leader's reads have no effect, but its writes may still commit. */
      function releaseClients(state: State, leader: Leader): void {
        for (const read of leader.reads) queueReply(state, read.requestId, { type: 'error', code: 11, leaderId: null });
        for (const requestId of leader.writes.values()) queueReply(state, requestId, { type: 'error', code: 13 });
      }

      // The state machine

      function applyCommitted(state: State, ctx: Context): void {
        for (const entry of entriesAfter(state, state.lastApplied).slice(0, state.commitIndex - state.lastApplied)) {
          const result = entry.request === null ? null : executeOnce(state.machine, entry.request);
          state.lastApplied += 1;
          ctx.apply(state.lastApplied, entry, result);
          if (state.role.name === 'leader' && result !== null) answerWrite(state.role, state.lastApplied, result, ctx);
        }
      }

      function answerWrite(leader: Leader, index: number, result: KvReply, ctx: Context): void {
        const requestId = leader.writes.get(index);
        if (requestId === undefined) return;
        leader.writes.delete(index);
        ctx.reply(result, requestId);
      }

      function executeOnce(machine: Machine, request: KvRequest): KvReply {
        const session = machine.sessions.get(request.clientId);
        if (session !== undefined && request.seq === session.seq) return session.reply;
        if (session !== undefined && request.seq < session.seq) return { type: 'error', code: 13 };
        const reply = execute(machine, request);
        machine.sessions.set(request.clientId, { seq: request.seq, reply });
        return reply;
      }

      function execute(machine: Machine, request: KvRequest): KvReply {
        if (request.type === 'read') return readKey(machine, request.key);
        if (request.type === 'write') {
          machine.data.set(request.key, request.value);
          return { type: 'write_ok' };
        }
        if (!machine.data.has(request.key)) return { type: 'error', code: 20 };
        if (machine.data.get(request.key) !== request.from) return { type: 'error', code: 22 };
        machine.data.set(request.key, request.to);
        return { type: 'cas_ok' };
      }

      function readKey(machine: Machine, key: string): KvReply {
        const value = machine.data.get(key);
        return value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value };
      }

      function emptyMachine(): Machine {
        return { data: new Map(), sessions: new Map() };
      }

      /** Values and sessions are replaced but never changed, so it is enough to copy the maps. */
      function copyMachine(machine: Machine): Machine {
        return { data: new Map(machine.data), sessions: new Map(machine.sessions) };
      }

      // Snapshots

      function compactLog(state: State): void {
        const index = state.lastApplied;
        const term = termAt(state, index);
        if (term === undefined || index - state.snapshot.index < SNAPSHOT_INTERVAL) return;
        saveSnapshot(state, { index, term, machine: copyMachine(state.machine) });
      }

      /** Keeps the entries after the snapshot if they continue it, because a leader may have counted them. */
      function saveSnapshot(state: State, snapshot: Snapshot): void {
        state.log = matches(state, snapshot.index, snapshot.term) ? entriesAfter(state, snapshot.index) : [];
        state.snapshot = snapshot;
        state.dirty = true;
      }

      function restoreSnapshot(state: State): void {
        state.machine = copyMachine(state.snapshot.machine);
        state.commitIndex = state.snapshot.index;
        state.lastApplied = state.snapshot.index;
      }

      // The log

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function lastTerm(state: State): number {
        return state.log[state.log.length - 1]?.term ?? state.snapshot.term;
      }

      /** Returns undefined if the entry is missing, or comes before the snapshot's last entry. */
      function termAt(state: State, index: number): number | undefined {
        return index === state.snapshot.index ? state.snapshot.term : state.log[index - state.snapshot.index - 1]?.term;
      }

      /** Whether this server has the current leader's entry. Discarded entries are committed, so they always match. */
      function matches(state: State, index: number, term: number): boolean {
        return index < state.snapshot.index || termAt(state, index) === term;
      }

      function entriesAfter(state: State, index: number): Entry[] {
        return state.log.slice(index - state.snapshot.index);
      }

      function appendEntry(state: State, entry: Entry): void {
        state.log.push(entry);
        state.dirty = true;
      }
solutions/electives/whole-raft/real-bugs/async-replicators.ts:
  - release: 1.0.0
    text: |
      // Async loops over ctx.rpc: pre-vote, CheckQuorum, and one replicator per follower beside separate empty heartbeats.
      // A term opens with a no-op, reads may use a read index, writes poll their session, and the log is compacted by size.

      import { RpcTimeout, type Context, type KvReply, type KvRequest, type NodeId, type Plain } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const MIN_ELECTION_MS = 250;
      const HEARTBEAT_MS = 60;
      const LEADER_TICK_MS = 15;
      const CLIENT_POLL_MS = 5;
      const RPC_TIMEOUT_MS = 300;
      const QUORUM_TIMEOUT_MS = 1000;
      const MAX_BATCH = 32;
      const COMPACT_AT_CHARACTERS = 4000;

      interface Entry {
        readonly term: number;
        readonly request: KvRequest | null;
      }

      interface Machine {
        values: Map<string, Plain>;
        sessions: Map<string, { seq: number; reply: KvReply }>;
      }

      interface Snapshot {
        readonly index: number;
        readonly term: number;
        readonly machine: Machine;
      }

      interface Progress {
        nextIndex: number;
        matchIndex: number;
        replicating: boolean;
        heardAt: number;
        /** The latest read that had arrived when we sent a request that this follower has answered. */
        confirmedRead: number;
      }

      interface State {
        term: number;
        votedFor: NodeId | null;
        snapshot: Snapshot;
        /** The entries after the snapshot. */
        log: Entry[];
        role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
        leaderId: NodeId | null;
        leaderHeardAt: number;
        electionDeadline: number;
        /** Entries are applied as soon as they commit, so this is also the commit index. */
        lastApplied: number;
        machine: Machine;
        charactersSinceSnapshot: number;
        progress: Map<NodeId, Progress>;
        noOpIndex: number;
        latestRead: number;
      }

      type VoteRequest = { type: 'PreVote' | 'Vote'; term: number; lastIndex: number; lastTerm: number };
      type AppendRequest = {
        type: 'Append';
        term: number;
        prevIndex: number;
        prevTerm: number;
        entries: readonly Entry[];
        commitIndex: number;
      };
      type InstallRequest = { type: 'Install'; term: number; snapshot: Snapshot };
      type Rpc = VoteRequest | AppendRequest | InstallRequest;

      interface Reply {
        term: number;
        ok: boolean;
        /** The index after the sender's log or, after a conflict, the start of the conflicting term. */
        nextIndex: number;
      }

      export function fresh(): State {
        return {
          term: 0,
          votedFor: null,
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          log: [],
          role: 'follower',
          leaderId: null,
          leaderHeardAt: 0,
          electionDeadline: 0,
          lastApplied: 0,
          machine: emptyMachine(),
          charactersSinceSnapshot: 0,
          progress: new Map(),
          noOpIndex: 0,
          latestRead: 0,
        };
      }

      export function durableFields(): readonly string[] {
        return ['term', 'votedFor', 'snapshot', 'log'];
      }

      export function status(state: State): Status {
        return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      export async function step(state: State, event: ServerEvent<Rpc, Reply>, ctx: Context): Promise<unknown> {
        switch (event.kind) {
          case 'start':
            restoreSnapshot(state);
            void watchForLeader(state, ctx);
            return undefined;
          case 'message':
            return onMessage(state, event.from, event.message, ctx);
          case 'client':
            if (state.role !== 'leader') return { type: 'error', code: 11, leaderId: state.leaderId };
            return mayBypassLog(state, event.message)
              ? onRead(state, event.message, ctx)
              : onLogged(state, event.message, ctx);
          default:
            return undefined;
        }
      }

      async function onMessage(state: State, from: NodeId, message: Rpc, ctx: Context): Promise<Reply> {
        switch (message.type) {
          case 'PreVote':
            return onPreVote(state, message, ctx);
          case 'Vote':
            return onVote(state, from, message, ctx);
          case 'Append':
            return acceptLeader(state, from, message.term, ctx) ? onAppend(state, message, ctx) : answer(state, false);
          case 'Install':
            return acceptLeader(state, from, message.term, ctx) ? onInstall(state, message, ctx) : answer(state, false);
        }
      }

      // Helpers

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function offsetOf(state: State, index: number): number {
        return index - state.snapshot.index - 1;
      }

      /** Returns -1 for an entry that is missing or discarded. */
      function termAt(state: State, index: number): number {
        return index === state.snapshot.index ? state.snapshot.term : (state.log[offsetOf(state, index)]?.term ?? -1);
      }

      function majority(ctx: Context): number {
        return Math.floor((ctx.peers.length + 1) / 2) + 1;
      }

      function leads(state: State, term: number): boolean {
        return state.role === 'leader' && state.term === term;
      }

      function progressOf(state: State, peer: NodeId): Progress {
        const progress = state.progress.get(peer);
        if (progress === undefined) throw new Error(`${peer} is not a follower`);
        return progress;
      }

      /** Whether the leader and the followers that pass the test are a majority. */
      function hasQuorum(state: State, ctx: Context, test: (progress: Progress) => boolean): boolean {
        return 1 + [...state.progress.values()].filter(test).length >= majority(ctx);
      }

      function answer(state: State, ok: boolean, nextIndex = lastIndex(state) + 1): Reply {
        return { term: state.term, ok, nextIndex };
      }

      /** Sends a request, and adopts a higher term from its reply. Returns null after a timeout. */
      async function call(state: State, peer: NodeId, request: Rpc, ctx: Context): Promise<Reply | null> {
        try {
          const reply = (await ctx.rpc(peer, request, RPC_TIMEOUT_MS)) as Reply;
          observeTerm(state, reply.term, ctx);
          return reply;
        } catch (error) {
          if (error instanceof RpcTimeout) return null;
          throw error;
        }
      }

      // Elections

      function postponeElection(state: State, ctx: Context): void {
        state.electionDeadline = ctx.now() + MIN_ELECTION_MS * (1 + ctx.random());
      }

      function stepDown(state: State, ctx: Context): void {
        if (state.role === 'leader') postponeElection(state, ctx);
        state.role = 'follower';
        state.leaderId = null;
      }

      function observeTerm(state: State, term: number, ctx: Context): void {
        if (term <= state.term) return;
        stepDown(state, ctx);
        state.term = term;
        state.votedFor = null;
        void ctx.persist();
      }

      async function watchForLeader(state: State, ctx: Context): Promise<void> {
        for (;;) {
          postponeElection(state, ctx);
          while (ctx.now() < state.electionDeadline) await ctx.after(Math.ceil(state.electionDeadline - ctx.now()));
          if (state.role !== 'leader') void campaign(state, ctx);
        }
      }

      async function campaign(state: State, ctx: Context): Promise<void> {
        const term = state.term + 1;
        state.role = 'preCandidate';
        state.leaderId = null;
        const couldWin = await collectVotes(state, 'PreVote', term, ctx);
        if (!couldWin || state.role !== 'preCandidate' || state.term !== term - 1) return;

        state.role = 'candidate';
        state.term = term;
        state.votedFor = ctx.id;
        postponeElection(state, ctx);
        await ctx.persist();
        if (state.role !== 'candidate' || state.term !== term) return;

        const won = await collectVotes(state, 'Vote', term, ctx);
        if (won && state.role === 'candidate' && state.term === term) await lead(state, ctx);
      }

      /** Resolves as soon as a majority has agreed, or else when every call has ended. */
      function collectVotes(state: State, type: VoteRequest['type'], term: number, ctx: Context): Promise<boolean> {
        const request: VoteRequest = { type, term, lastIndex: lastIndex(state), lastTerm: termAt(state, lastIndex(state)) };
        return new Promise((resolve) => {
          let votes = 1;
          const calls = ctx.peers.map(async (peer) => {
            const reply = await call(state, peer, request, ctx);
            if (reply?.ok) votes += 1;
            if (votes >= majority(ctx)) resolve(true);
          });
          void Promise.all(calls).then(() => resolve(votes >= majority(ctx)));
        });
      }

      function isUpToDate(state: State, request: VoteRequest): boolean {
        const ownLastTerm = termAt(state, lastIndex(state));
        return request.lastTerm === ownLastTerm ? request.lastIndex >= lastIndex(state) : request.lastTerm > ownLastTerm;
      }

      function onPreVote(state: State, request: VoteRequest, ctx: Context): Reply {
        const hasLeader =
          state.role === 'leader' || (state.leaderId !== null && ctx.now() - state.leaderHeardAt < MIN_ELECTION_MS);
        return answer(state, !hasLeader && request.term > state.term && isUpToDate(state, request));
      }

      async function onVote(state: State, from: NodeId, request: VoteRequest, ctx: Context): Promise<Reply> {
        const upToDate = isUpToDate(state, request);
        observeTerm(state, request.term, ctx);
        const mayVote = request.term === state.term && (state.votedFor === null || state.votedFor === from);
        if (!mayVote || !upToDate) return answer(state, false);
        state.votedFor = from;
        postponeElection(state, ctx);
        await ctx.persist();
        return answer(state, state.term === request.term);
      }

      // The leader

      async function lead(state: State, ctx: Context): Promise<void> {
        const term = state.term;
        state.role = 'leader';
        state.leaderId = ctx.id;
        state.noOpIndex = lastIndex(state) + 1;
        for (const peer of ctx.peers) {
          state.progress.set(peer, {
            nextIndex: state.noOpIndex,
            matchIndex: 0,
            replicating: false,
            heardAt: ctx.now(),
            confirmedRead: 0,
          });
        }
        propose(state, null, ctx);

        let heartbeatAt = ctx.now();
        let coveredRead = state.latestRead;
        while (leads(state, term)) {
          if (!hasQuorum(state, ctx, ({ heardAt }) => ctx.now() - heardAt < QUORUM_TIMEOUT_MS)) {
            stepDown(state, ctx);
            return;
          }
          if (ctx.now() - heartbeatAt >= HEARTBEAT_MS || state.latestRead > coveredRead) {
            heartbeatAt = ctx.now();
            coveredRead = state.latestRead;
            for (const peer of ctx.peers) void exchange(state, peer, appendRequest(state, peer, 0), ctx);
          }
          await ctx.after(LEADER_TICK_MS);
        }
      }

      function propose(state: State, request: KvRequest | null, ctx: Context): void {
        state.log.push({ term: state.term, request });
        void ctx.persist();
        for (const peer of ctx.peers) void replicate(state, peer, ctx);
        advanceCommit(state, ctx);
      }

      function appendRequest(state: State, peer: NodeId, maxEntries: number): AppendRequest {
        const prevIndex = Math.max(progressOf(state, peer).nextIndex - 1, state.snapshot.index);
        const start = offsetOf(state, prevIndex + 1);
        return {
          type: 'Append',
          term: state.term,
          prevIndex,
          prevTerm: termAt(state, prevIndex),
          entries: state.log.slice(start, start + maxEntries),
          commitIndex: state.lastApplied,
        };
      }

      /** Sends one request at a time, until the follower has the whole log. */
      async function replicate(state: State, peer: NodeId, ctx: Context): Promise<void> {
        if (progressOf(state, peer).replicating) return;
        const term = state.term;
        progressOf(state, peer).replicating = true;
        while (progressOf(state, peer).matchIndex < lastIndex(state)) {
          const request: AppendRequest | InstallRequest =
            progressOf(state, peer).nextIndex <= state.snapshot.index
              ? { type: 'Install', term, snapshot: state.snapshot }
              : appendRequest(state, peer, MAX_BATCH);
          await exchange(state, peer, request, ctx);
          if (!leads(state, term)) return;
        }
        progressOf(state, peer).replicating = false;
      }

      async function exchange(
        state: State,
        peer: NodeId,
        request: AppendRequest | InstallRequest,
        ctx: Context,
      ): Promise<void> {
        const readAtSend = state.latestRead;
        const reply = await call(state, peer, request, ctx);
        if (reply === null || !leads(state, request.term)) return;

        const progress = progressOf(state, peer);
        progress.heardAt = ctx.now();
        progress.confirmedRead = Math.max(progress.confirmedRead, readAtSend);
        if (!reply.ok) {
          progress.nextIndex = Math.max(progress.matchIndex + 1, Math.min(progress.nextIndex, reply.nextIndex));
          return;
        }
        const matched = request.type === 'Install' ? request.snapshot.index : request.prevIndex + request.entries.length;
        progress.matchIndex = Math.max(progress.matchIndex, matched);
        progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
        advanceCommit(state, ctx);
      }

      function advanceCommit(state: State, ctx: Context): void {
        const stored = [lastIndex(state), ...ctx.peers.map((peer) => progressOf(state, peer).matchIndex)];
        const onMajority = stored.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
        if (onMajority >= state.noOpIndex) applyThrough(state, onMajority, ctx);
      }

      // Followers

      function acceptLeader(state: State, from: NodeId, term: number, ctx: Context): boolean {
        if (term < state.term) return false;
        observeTerm(state, term, ctx);
        state.role = 'follower';
        state.leaderId = from;
        state.leaderHeardAt = ctx.now();
        postponeElection(state, ctx);
        return true;
      }

      function onAppend(state: State, request: AppendRequest, ctx: Context): Reply {
        const { prevIndex, entries } = request;
        if (prevIndex > lastIndex(state)) return answer(state, false);
        if (prevIndex > state.snapshot.index && termAt(state, prevIndex) !== request.prevTerm) {
          let termStart = prevIndex;
          while (termStart - 1 > state.lastApplied && termAt(state, termStart - 1) === termAt(state, prevIndex))
            termStart -= 1;
          return answer(state, false, termStart);
        }

        const firstNew = entries.findIndex((entry, position) => {
          const index = prevIndex + 1 + position;
          return index > state.snapshot.index && termAt(state, index) !== entry.term;
        });
        if (firstNew >= 0) {
          state.log = [...state.log.slice(0, offsetOf(state, prevIndex + 1 + firstNew)), ...entries.slice(firstNew)];
          void ctx.persist();
        }
        applyThrough(state, Math.min(request.commitIndex, prevIndex + entries.length), ctx);
        return answer(state, true);
      }

      function onInstall(state: State, { snapshot }: InstallRequest, ctx: Context): Reply {
        if (snapshot.index > state.lastApplied) {
          saveSnapshot(state, snapshot, ctx);
          restoreSnapshot(state);
        }
        return answer(state, true);
      }

      // Clients

      /** A read goes through the log if it has to shut out an earlier request of its client that may still be on its way. */
      function mayBypassLog(state: State, request: KvRequest): boolean {
        return request.type === 'read' && state.machine.sessions.get(request.clientId)?.seq === request.seq - 1;
      }

      /** Polls until the condition holds. Returns false if this leadership ends first. */
      async function waitAsLeader(state: State, ctx: Context, condition: () => boolean): Promise<boolean> {
        const term = state.term;
        while (leads(state, term)) {
          if (condition()) return true;
          await ctx.after(CLIENT_POLL_MS);
        }
        return false;
      }

      async function onRead(state: State, request: KvRequest, ctx: Context): Promise<KvReply> {
        state.latestRead += 1;
        const read = state.latestRead;
        const confirmed = await waitAsLeader(
          state,
          ctx,
          () => state.lastApplied >= state.noOpIndex && hasQuorum(state, ctx, ({ confirmedRead }) => confirmedRead >= read),
        );
        if (!confirmed) return { type: 'error', code: 13 };
        return recall(state.machine, request) ?? execute(state.machine, request);
      }

      async function onLogged(state: State, request: KvRequest, ctx: Context): Promise<KvReply> {
        if (recall(state.machine, request) === null) {
          propose(state, request, ctx);
          await waitAsLeader(state, ctx, () => recall(state.machine, request) !== null);
        }
        return recall(state.machine, request) ?? { type: 'error', code: 13 };
      }

      // The state machine

      function emptyMachine(): Machine {
        return { values: new Map(), sessions: new Map() };
      }

      /** The reply to a request that must not be executed any more; null for a new request. */
      function recall(machine: Machine, request: KvRequest): KvReply | null {
        const session = machine.sessions.get(request.clientId);
        if (session === undefined || session.seq < request.seq) return null;
        return session.seq === request.seq ? session.reply : { type: 'error', code: 13 };
      }

      function execute({ values }: Machine, request: KvRequest): KvReply {
        if (request.type === 'write') {
          values.set(request.key, request.value);
          return { type: 'write_ok' };
        }
        if (!values.has(request.key)) return { type: 'error', code: 20 };
        if (request.type === 'read') return { type: 'read_ok', value: values.get(request.key) };
        if (values.get(request.key) !== request.from) return { type: 'error', code: 22 };
        values.set(request.key, request.to);
        return { type: 'cas_ok' };
      }

      function executeOnce(machine: Machine, request: KvRequest): KvReply {
        const known = recall(machine, request);
        if (known !== null) return known;
        const reply = execute(machine, request);
        machine.sessions.set(request.clientId, { seq: request.seq, reply });
        return reply;
      }

      function applyThrough(state: State, commitIndex: number, ctx: Context): void {
        if (commitIndex <= state.lastApplied) return;
        for (const entry of state.log.slice(offsetOf(state, state.lastApplied + 1), offsetOf(state, commitIndex + 1))) {
          const result = entry.request === null ? null : executeOnce(state.machine, entry.request);
          state.lastApplied += 1;
          state.charactersSinceSnapshot += JSON.stringify(entry).length;
          ctx.apply(state.lastApplied, entry, result);
        }
        if (state.charactersSinceSnapshot >= COMPACT_AT_CHARACTERS) {
          saveSnapshot(
            state,
            { index: state.lastApplied, term: termAt(state, state.lastApplied), machine: state.machine },
            ctx,
          );
        }
      }

      function saveSnapshot(state: State, snapshot: Snapshot, ctx: Context): void {
        const continuesSnapshot = termAt(state, snapshot.index) === snapshot.term;
        state.log = continuesSnapshot ? state.log.slice(offsetOf(state, snapshot.index + 1)) : [];
        state.snapshot = structuredClone(snapshot);
        state.charactersSinceSnapshot = 0;
        void ctx.persist();
      }

      function restoreSnapshot(state: State): void {
        state.machine = structuredClone(state.snapshot.machine);
        state.lastApplied = state.snapshot.index;
      }
solutions/electives/whole-raft/real-bugs/progress-tracker.ts:
  - release: 1.0.0
    text: |
      // Library-style Raft: each follower is probed, pipelined to or sent a snapshot, and heartbeats carry no entries.
      // It has pre-vote, CheckQuorum, a ReadIndex queue, and one disk write for each batch of proposals.

      import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      const ELECTION_MS = 250;
      const HEARTBEAT_MS = 50;
      const QUORUM_CHECK_MS = 500;
      const BATCH_MS = 4;
      const RETRY_TICKS = 3;
      const ENTRIES_PER_MESSAGE = 8;
      const ENTRIES_IN_FLIGHT = 64;
      const SNAPSHOT_EVERY = 12;
      const UNKNOWN_OUTCOME: KvReply = { type: 'error', code: 13 };

      type Entry = { term: number; request: KvRequest | null };
      type Machine = { values: Map<string, Plain>; sessions: Map<string, { seq: number; reply: KvReply }> };
      type Snapshot = { index: number; term: number; machine: Machine };

      /** A PreVote names the term that its sender would run for. */
      type VoteRequest = { type: 'PreVote' | 'Vote'; term: number; lastIndex: number; lastTerm: number };
      type Append = { type: 'Append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
      type Heartbeat = { type: 'Heartbeat'; term: number; commit: number; readTag: string | null };
      type Install = { type: 'Install'; term: number; snapshot: Snapshot };
      type Rpc = VoteRequest | Append | Heartbeat | Install;
      type Reply = { term: number; ok: boolean; retryFrom?: number };

      interface Progress {
        mode: 'probe' | 'pipeline' | 'snapshot';
        match: number;
        next: number;
        /** A probe or a snapshot is on its way. */
        paused: boolean;
        stalledTicks: number;
      }

      interface Proposal {
        request: KvRequest;
        replyTo: RequestId;
      }

      interface PendingRead extends Proposal {
        tag: string;
        confirmedBy: Set<NodeId>;
      }

      interface State {
        currentTerm: number;
        votedFor: NodeId | null;
        snapshot: Snapshot;
        /** The entries after the snapshot. */
        log: Entry[];
        machine: Machine;
        /** Also the commit index: entries are applied as soon as they are known to be committed. */
        lastApplied: number;
        role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
        leaderId: NodeId | null;
        leaderHeardAt: number;
        votes: Set<NodeId>;
        progress: Map<NodeId, Progress>;
        recentlyActive: Set<NodeId>;
        batch: Proposal[];
        flushScheduled: boolean;
        waiting: Map<number, RequestId>;
        reads: PendingRead[];
        readCount: number;
      }

      export function fresh(): State {
        return {
          currentTerm: 0,
          votedFor: null,
          snapshot: { index: 0, term: 0, machine: emptyMachine() },
          log: [],
          machine: emptyMachine(),
          lastApplied: 0,
          role: 'follower',
          leaderId: null,
          leaderHeardAt: 0,
          votes: new Set(),
          progress: new Map(),
          recentlyActive: new Set(),
          batch: [],
          flushScheduled: false,
          waiting: new Map(),
          reads: [],
          readCount: 0,
        };
      }

      export function durableFields(): readonly string[] {
        return ['currentTerm', 'votedFor', 'snapshot', 'log'];
      }

      export function status(state: State): Status {
        return { term: state.currentTerm, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

      export function step(state: State, event: ServerEvent<Rpc, Reply>, ctx: Context): unknown {
        switch (event.kind) {
          case 'start':
            restoreSnapshot(state);
            return restartElectionTimer(ctx);
          case 'timer':
            return onTimer(state, event.name, ctx);
          case 'message':
            return onMessage(state, event.from, event.message, ctx);
          case 'reply':
            return onReply(state, event.from, event.request, event.reply, ctx);
          case 'client':
            return onClient(state, event.message, ctx);
          case 'durable':
            return undefined;
        }
      }

      function onTimer(state: State, name: string, ctx: Context): void {
        if (state.role !== 'leader') {
          if (name === 'election') campaign(state, 'PreVote', ctx);
          return;
        }
        if (name === 'tick') tick(state, ctx);
        else if (name === 'flush') flush(state, ctx);
        else if (name === 'quorum') checkQuorum(state, ctx);
      }

      function onMessage(state: State, from: NodeId, message: Rpc, ctx: Context): Reply | undefined {
        if (message.type === 'PreVote') {
          if (message.term <= state.currentTerm) return answer(state, false);
          return answer(state, !hasLiveLeader(state, ctx) && isUpToDate(state, message));
        }
        if (message.term < state.currentTerm) return answer(state, false);
        if (message.term > state.currentTerm) adoptTerm(state, message.term, ctx);
        switch (message.type) {
          case 'Heartbeat':
            follow(state, from, ctx);
            commitThrough(state, message.commit, ctx);
            return answer(state, true);
          case 'Append':
            follow(state, from, ctx);
            return onAppend(state, message, ctx);
          case 'Install':
            follow(state, from, ctx);
            installSnapshot(state, message.snapshot, ctx);
            return answer(state, true);
          default:
            return onVoteRequest(state, from, message, ctx);
        }
      }

      function onReply(state: State, from: NodeId, request: Rpc, reply: Reply, ctx: Context): void {
        if (reply.term > state.currentTerm) return adoptTerm(state, reply.term, ctx);
        if (request.type === 'PreVote') {
          const isCurrent = state.role === 'preCandidate' && request.term === state.currentTerm + 1;
          if (isCurrent && reply.ok) countVote(state, from, ctx);
          return;
        }
        if (request.term !== state.currentTerm) return;
        if (request.type === 'Vote') {
          if (state.role === 'candidate' && reply.ok) countVote(state, from, ctx);
          return;
        }
        const progress = state.progress.get(from);
        if (state.role !== 'leader' || progress === undefined) return;
        state.recentlyActive.add(from);
        if (request.type === 'Heartbeat') confirmReads(state, from, request.readTag);
        else if (request.type === 'Install') recordMatch(progress, request.snapshot.index);
        else if (request.type === 'Append') {
          if (reply.ok) recordMatch(progress, request.prevIndex + request.entries.length);
          else recordRejection(progress, request.prevIndex, reply.retryFrom ?? request.prevIndex);
        }
        replicate(state, from, progress, ctx);
        advanceCommit(state, ctx);
        serveReads(state, ctx);
      }

      function answer(state: State, ok: boolean): Reply {
        return { term: state.currentTerm, ok };
      }

      // Elections

      function majority(ctx: Context): number {
        return Math.floor((ctx.peers.length + 1) / 2) + 1;
      }

      function restartElectionTimer(ctx: Context): void {
        ctx.setTimer('election', ELECTION_MS + Math.floor(ctx.random() * ELECTION_MS));
      }

      function hasLiveLeader(state: State, ctx: Context): boolean {
        return state.role === 'leader' || (state.leaderId !== null && ctx.now() - state.leaderHeardAt < ELECTION_MS);
      }

      function isUpToDate(state: State, candidate: VoteRequest): boolean {
        if (candidate.lastTerm !== lastTerm(state)) return candidate.lastTerm > lastTerm(state);
        return candidate.lastIndex >= lastIndex(state);
      }

      function campaign(state: State, type: VoteRequest['type'], ctx: Context): void {
        const term = state.currentTerm + 1;
        state.role = type === 'Vote' ? 'candidate' : 'preCandidate';
        state.leaderId = null;
        state.votes = new Set();
        restartElectionTimer(ctx);
        if (type === 'Vote') {
          state.currentTerm = term;
          state.votedFor = ctx.id;
          void ctx.persist();
        }
        const request: VoteRequest = { type, term, lastIndex: lastIndex(state), lastTerm: lastTerm(state) };
        for (const peer of ctx.peers) ctx.send(peer, request);
        countVote(state, ctx.id, ctx);
      }

      function onVoteRequest(state: State, from: NodeId, request: VoteRequest, ctx: Context): Reply {
        const mayVote = state.votedFor === null || state.votedFor === from;
        if (!mayVote || !isUpToDate(state, request)) return answer(state, false);
        state.votedFor = from;
        restartElectionTimer(ctx);
        void ctx.persist();
        return answer(state, true);
      }

      function countVote(state: State, voter: NodeId, ctx: Context): void {
        state.votes.add(voter);
        if (state.votes.size < majority(ctx)) return;
        if (state.role === 'preCandidate') campaign(state, 'Vote', ctx);
        else becomeLeader(state, ctx);
      }

      function becomeLeader(state: State, ctx: Context): void {
        state.role = 'leader';
        state.leaderId = ctx.id;
        const next = lastIndex(state) + 1;
        for (const peer of ctx.peers) {
          state.progress.set(peer, { mode: 'probe', match: 0, next, paused: false, stalledTicks: 0 });
        }
        ctx.cancelTimer('election');
        ctx.setTimer('tick', HEARTBEAT_MS);
        startQuorumPeriod(state, ctx);
        state.log.push({ term: state.currentTerm, request: null });
        publishLog(state, ctx);
      }

      function startQuorumPeriod(state: State, ctx: Context): void {
        state.recentlyActive = new Set([ctx.id]);
        ctx.setTimer('quorum', QUORUM_CHECK_MS);
      }

      function checkQuorum(state: State, ctx: Context): void {
        if (state.recentlyActive.size >= majority(ctx)) startQuorumPeriod(state, ctx);
        else becomeFollower(state, ctx);
      }

      function adoptTerm(state: State, term: number, ctx: Context): void {
        state.currentTerm = term;
        state.votedFor = null;
        becomeFollower(state, ctx);
        void ctx.persist();
      }

      function becomeFollower(state: State, ctx: Context): void {
        if (state.role === 'leader') {
          restartElectionTimer(ctx);
          for (const replyTo of state.waiting.values()) ctx.reply(UNKNOWN_OUTCOME, replyTo);
          for (const { replyTo } of [...state.batch, ...state.reads]) ctx.reply(UNKNOWN_OUTCOME, replyTo);
          state.waiting.clear();
          state.batch = [];
          state.reads = [];
          state.flushScheduled = false;
        }
        state.role = 'follower';
        state.leaderId = null;
      }

      function follow(state: State, leader: NodeId, ctx: Context): void {
        becomeFollower(state, ctx);
        state.leaderId = leader;
        state.leaderHeardAt = ctx.now();
        restartElectionTimer(ctx);
      }

      // Clients

      function onClient(state: State, request: KvRequest, ctx: Context): void {
        const replyTo = ctx.request;
        if (replyTo === undefined) return;
        if (state.role !== 'leader') return ctx.reply({ type: 'error', code: 11, leaderId: state.leaderId });
        if (request.type === 'read') {
          const tag = String(++state.readCount);
          state.reads.push({ request, replyTo, tag, confirmedBy: new Set([ctx.id]) });
        } else {
          state.batch.push({ request, replyTo });
        }
        if (!state.flushScheduled) ctx.setTimer('flush', BATCH_MS);
        state.flushScheduled = true;
      }

      function flush(state: State, ctx: Context): void {
        state.flushScheduled = false;
        if (state.reads.length > 0) sendHeartbeats(state, ctx);
        const proposals = state.batch.splice(0);
        for (const { request, replyTo } of proposals) {
          state.log.push({ term: state.currentTerm, request });
          state.waiting.set(lastIndex(state), replyTo);
        }
        if (proposals.length > 0) publishLog(state, ctx);
        serveReads(state, ctx);
      }

      /** A heartbeat was sent after the read that it names, and so after all reads ahead of that one. */
      function confirmReads(state: State, peer: NodeId, tag: string | null): void {
        const position = state.reads.findIndex((read) => read.tag === tag);
        for (const read of state.reads.slice(0, position + 1)) read.confirmedBy.add(peer);
      }

      function serveReads(state: State, ctx: Context): void {
        if (termAt(state, state.lastApplied) !== state.currentTerm) return;
        for (const read of [...state.reads]) {
          if (read.confirmedBy.size < majority(ctx)) break;
          state.reads.shift();
          ctx.reply(sessionReply(state.machine, read.request) ?? execute(state.machine, read.request), read.replyTo);
        }
      }

      // Replication at the leader

      function publishLog(state: State, ctx: Context): void {
        void ctx.persist();
        for (const [peer, progress] of state.progress) replicate(state, peer, progress, ctx);
        advanceCommit(state, ctx);
      }

      function tick(state: State, ctx: Context): void {
        ctx.setTimer('tick', HEARTBEAT_MS);
        for (const progress of state.progress.values()) {
          if (progress.match >= lastIndex(state)) continue;
          progress.stalledTicks += 1;
          if (progress.stalledTicks < RETRY_TICKS) continue;
          // Whatever was on its way counts as lost. The follower's next reply causes a new attempt.
          startProbing(progress, progress.mode === 'pipeline' ? progress.match + 1 : progress.next);
        }
        sendHeartbeats(state, ctx);
      }

      function sendHeartbeats(state: State, ctx: Context): void {
        const readTag = state.reads.at(-1)?.tag ?? null;
        for (const [peer, progress] of state.progress) {
          const commit = Math.min(state.lastApplied, progress.match);
          const heartbeat: Heartbeat = { type: 'Heartbeat', term: state.currentTerm, commit, readTag };
          ctx.send(peer, heartbeat);
        }
      }

      function replicate(state: State, peer: NodeId, progress: Progress, ctx: Context): void {
        const term = state.currentTerm;
        while (!progress.paused && progress.next <= lastIndex(state)) {
          const prevIndex = progress.next - 1;
          if (progress.mode === 'pipeline' && prevIndex - progress.match >= ENTRIES_IN_FLIGHT) return;
          const prevTerm = termAt(state, prevIndex);
          if (prevTerm === undefined) {
            const install: Install = { type: 'Install', term, snapshot: state.snapshot };
            ctx.send(peer, install);
            progress.mode = 'snapshot';
            progress.paused = true;
            progress.stalledTicks = 0;
            return;
          }
          const offset = prevIndex - state.snapshot.index;
          const entries = state.log.slice(offset, offset + ENTRIES_PER_MESSAGE);
          const append: Append = { type: 'Append', term, prevIndex, prevTerm, entries, commit: state.lastApplied };
          ctx.send(peer, append);
          if (progress.mode === 'pipeline') progress.next += entries.length;
          else progress.paused = true;
        }
      }

      function startProbing(progress: Progress, next: number): void {
        progress.mode = 'probe';
        progress.next = next;
        progress.paused = false;
        progress.stalledTicks = 0;
      }

      function recordMatch(progress: Progress, match: number): void {
        if (match <= progress.match) return;
        progress.match = match;
        progress.next = Math.max(progress.next, match + 1);
        progress.mode = 'pipeline';
        progress.paused = false;
        progress.stalledTicks = 0;
      }

      function recordRejection(progress: Progress, prevIndex: number, retryFrom: number): void {
        if (prevIndex <= progress.match || progress.mode === 'snapshot') return;
        if (progress.mode === 'probe' && prevIndex !== progress.next - 1) return;
        startProbing(progress, Math.max(progress.match + 1, retryFrom));
      }

      function advanceCommit(state: State, ctx: Context): void {
        const matches = [lastIndex(state), ...[...state.progress.values()].map((progress) => progress.match)];
        const quorumIndex = matches.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
        if (termAt(state, quorumIndex) === state.currentTerm) commitThrough(state, quorumIndex, ctx);
      }

      // Replication at a follower

      function onAppend(state: State, append: Append, ctx: Context): Reply {
        const { prevIndex, prevTerm, entries } = append;
        if (prevIndex > state.snapshot.index && termAt(state, prevIndex) !== prevTerm) {
          return { ...answer(state, false), retryFrom: retryHint(state, prevIndex) };
        }
        const firstNew = entries.findIndex((entry, offset) => {
          const index = prevIndex + 1 + offset;
          return index > state.snapshot.index && termAt(state, index) !== entry.term;
        });
        if (firstNew >= 0) {
          state.log = [...state.log.slice(0, prevIndex + firstNew - state.snapshot.index), ...entries.slice(firstNew)];
          void ctx.persist();
        }
        commitThrough(state, Math.min(append.commit, prevIndex + entries.length), ctx);
        return answer(state, true);
      }

      /** The end of a short log, or the first uncommitted index of the conflicting term. Never above `rejected`. */
      function retryHint(state: State, rejected: number): number {
        if (rejected > lastIndex(state)) return lastIndex(state) + 1;
        let index = rejected;
        while (index - 1 > state.lastApplied && termAt(state, index - 1) === termAt(state, rejected)) index -= 1;
        return index;
      }

      function installSnapshot(state: State, snapshot: Snapshot, ctx: Context): void {
        if (snapshot.index <= state.lastApplied) return;
        if (termAt(state, snapshot.index) === snapshot.term) return commitThrough(state, snapshot.index, ctx);
        state.snapshot = structuredClone(snapshot);
        state.log = [];
        restoreSnapshot(state);
        void ctx.persist();
      }

      // The log and the state machine

      function lastIndex(state: State): number {
        return state.snapshot.index + state.log.length;
      }

      function lastTerm(state: State): number {
        return state.log.at(-1)?.term ?? state.snapshot.term;
      }

      function termAt(state: State, index: number): number | undefined {
        if (index < state.snapshot.index) return undefined;
        return index === state.snapshot.index ? state.snapshot.term : state.log[index - state.snapshot.index - 1]?.term;
      }

      function commitThrough(state: State, commit: number, ctx: Context): void {
        if (commit <= state.lastApplied) return;
        for (const entry of state.log.slice(state.lastApplied - state.snapshot.index, commit - state.snapshot.index)) {
          const index = ++state.lastApplied;
          const result = entry.request === null ? null : executeOnce(state.machine, entry.request);
          ctx.apply(index, entry, result);
          const replyTo = state.waiting.get(index);
          if (replyTo !== undefined) ctx.reply(result, replyTo);
          state.waiting.delete(index);
        }
        compact(state, ctx);
      }

      function compact(state: State, ctx: Context): void {
        const appliedCount = state.lastApplied - state.snapshot.index;
        const term = termAt(state, state.lastApplied);
        if (appliedCount < SNAPSHOT_EVERY || term === undefined) return;
        state.log = state.log.slice(appliedCount);
        state.snapshot = { index: state.lastApplied, term, machine: structuredClone(state.machine) };
        void ctx.persist();
      }

      function restoreSnapshot(state: State): void {
        state.machine = structuredClone(state.snapshot.machine);
        state.lastApplied = state.snapshot.index;
      }

      function emptyMachine(): Machine {
        return { values: new Map(), sessions: new Map() };
      }

      /** The reply to a repeated or outdated request; undefined for a new one. */
      function sessionReply(machine: Machine, request: KvRequest): KvReply | undefined {
        const session = machine.sessions.get(request.clientId);
        if (session === undefined || request.seq > session.seq) return undefined;
        return request.seq === session.seq ? session.reply : UNKNOWN_OUTCOME;
      }

      function executeOnce(machine: Machine, request: KvRequest): KvReply {
        const known = sessionReply(machine, request);
        if (known !== undefined) return known;
        const reply = execute(machine, request);
        machine.sessions.set(request.clientId, { seq: request.seq, reply });
        return reply;
      }

      function execute({ values }: Machine, request: KvRequest): KvReply {
        if (request.type === 'write') {
          values.set(request.key, request.value);
          return { type: 'write_ok' };
        }
        if (!values.has(request.key)) return { type: 'error', code: 20 };
        if (request.type === 'read') return { type: 'read_ok', value: values.get(request.key) };
        if (values.get(request.key) !== request.from) return { type: 'error', code: 22 };
        values.set(request.key, request.to);
        return { type: 'cas_ok' };
      }
solutions/electives/whole-raft/whole-raft.ts:
  - release: 0.1.0+8bdb4d0c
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

      export function status(state: State): Status {
        return { term: state.currentTerm, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
      }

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
