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
