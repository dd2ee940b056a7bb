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
