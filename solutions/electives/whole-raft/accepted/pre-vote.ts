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
