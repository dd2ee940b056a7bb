// Raft in which every server answers reads (thesis, section 6.4). A follower asks the leader for a read index, and waits
// until it has applied that entry. The leader confirms its leadership with messages that carry no entries.
// A snapshot is a string, which the leader sends in chunks as in Figure 13.

import type { Context, KvReply, KvRequest, NodeId, Plain, RequestId } from '#harness';
import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

const HEARTBEAT_MS = 50;
const MIN_ELECTION_MS = 200;
const MAX_ENTRIES_PER_MESSAGE = 20;
const SNAPSHOT_EVERY = 25;
const CHUNK_LENGTH = 600;

/** The request of a no-op is null. */
type Entry = { term: number; request: KvRequest | null };
type Session = { seq: number; reply: KvReply };
type Machine = { values: Map<string, Plain>; sessions: Map<string, Session> };
/** `data` is the state machine as JSON. */
type Snapshot = { index: number; term: number; data: string };

type Vote = { type: 'vote'; term: number; lastIndex: number; lastTerm: number };
type Append = { type: 'append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
type Chunk = { type: 'chunk'; term: number; part: Snapshot; offset: number; done: boolean };
type Confirm = { type: 'confirm'; term: number; round: number };
type ReadIndex = { type: 'readIndex'; term: number; client: RequestId };
type Rpc = Vote | Append | Chunk | Confirm | ReadIndex;

interface Reply {
  term: number;
  /** For a chunk: whether the follower now has all entries of the snapshot. */
  ok: boolean;
  /** The index or offset that the leader should send next, or the read index. */
  position?: number;
}

/** What the leader knows about one follower. */
interface Progress {
  nextIndex: number;
  matchIndex: number;
  round: number; // the latest round that the follower has confirmed
  transfer: { snapshot: Snapshot; offset: number } | null; // a newer snapshot doesn't restart it
}

/** A read of this server's own client. Its index is null until the leader has confirmed it. */
type Read = { key: string; index: number | null };
/** A request for a read index, which waits at the leader for its round. */
type Question = { caller: RequestId; isOwn: boolean; round: number; index: number };

interface State {
  term: number;
  votedFor: NodeId | null;
  snapshot: Snapshot;
  log: Entry[]; // the entries after the snapshot

  role: 'follower' | 'candidate' | 'leader';
  leaderId: NodeId | null;
  votes: Set<NodeId>;
  commitIndex: number;
  lastApplied: number;
  machine: Machine;
  incoming: Snapshot | null; // the chunks that have arrived so far
  reads: Map<RequestId, Read>;

  progress: Map<NodeId, Progress>;
  noOpIndex: number;
  round: number;
  questions: Question[];
  writes: Map<number, RequestId>; // the waiting clients, by log index
}

export function fresh(): State {
  const machine: Machine = { values: new Map(), sessions: new Map() };
  return {
    term: 0,
    votedFor: null,
    snapshot: { index: 0, term: 0, data: encode(machine) },
    log: [],
    role: 'follower',
    leaderId: null,
    votes: new Set(),
    commitIndex: 0,
    lastApplied: 0,
    machine,
    incoming: null,
    reads: new Map(),
    progress: new Map(),
    noOpIndex: 0,
    round: 0,
    questions: [],
    writes: new Map(),
  };
}

export function status(state: State): Status {
  return { term: state.term, isLeader: state.role === 'leader', lastApplied: state.lastApplied };
}

export function durableFields(): readonly string[] {
  return ['term', 'votedFor', 'snapshot', 'log'];
}

// Events

export function step(state: State, event: ServerEvent<Rpc, Reply>, ctx: Context): unknown {
  switch (event.kind) {
    case 'start':
      restoreSnapshot(state);
      return restartElectionTimer(ctx);
    case 'timer':
      return event.name === 'election' ? startElection(state, ctx) : sendHeartbeats(state, ctx);
    case 'message':
      return onRpc(state, event.from, event.message, ctx);
    case 'reply':
      return onReply(state, event.from, event.request, event.reply, ctx);
    case 'client':
      return onClient(state, event.message, ctx.request as RequestId, ctx);
    case 'durable':
      return undefined;
  }
}

function onRpc(state: State, from: NodeId, rpc: Rpc, ctx: Context): Reply | undefined {
  adoptTerm(state, rpc.term, ctx);
  if (rpc.term < state.term) return { term: state.term, ok: false };
  if (rpc.type === 'vote') return onVote(state, from, rpc, ctx);
  if (rpc.type === 'readIndex') return onReadIndex(state, ctx);
  state.role = 'follower';
  state.leaderId = from;
  restartElectionTimer(ctx);
  if (rpc.type === 'confirm') return { term: state.term, ok: true };
  return rpc.type === 'append' ? onAppend(state, rpc, ctx) : onChunk(state, rpc, ctx);
}

function onReply(state: State, from: NodeId, rpc: Rpc, reply: Reply, ctx: Context): void {
  adoptTerm(state, reply.term, ctx);
  if (rpc.term !== state.term) return;
  if (rpc.type === 'vote') return state.role === 'candidate' && reply.ok ? countVote(state, from, ctx) : undefined;
  if (rpc.type === 'readIndex') return setReadIndex(state, rpc.client, reply.position, ctx);
  const progress = state.progress.get(from);
  if (progress === undefined) return;
  if (rpc.type === 'confirm') {
    progress.round = Math.max(progress.round, rpc.round);
    return answerQuestions(state, ctx);
  }
  if (recordAnswer(progress, rpc, reply) && progress.nextIndex <= lastIndex(state))
    replicate(state, from, progress, ctx);
  advanceCommit(state, ctx);
}

// Terms and elections

function majority(ctx: Context): number {
  return Math.floor((ctx.peers.length + 1) / 2) + 1;
}

function restartElectionTimer(ctx: Context): void {
  ctx.setTimer('election', MIN_ELECTION_MS * (1 + ctx.random()));
}

/** Moves to `term` if it is higher than the current term. */
function adoptTerm(state: State, term: number, ctx: Context): void {
  if (term <= state.term) return;
  if (state.role === 'leader') {
    ctx.cancelTimer('heartbeat');
    restartElectionTimer(ctx);
  }
  state.term = term;
  state.votedFor = null;
  state.role = 'follower';
  state.leaderId = null;
  // Another leader may encode the same snapshot differently.
  state.incoming = null;
  state.progress.clear();
  state.questions = [];
  void ctx.persist();
  for (const client of state.writes.values()) ctx.reply({ type: 'error', code: 13 }, client);
  for (const client of state.reads.keys()) ctx.reply({ type: 'error', code: 11, leaderId: null }, client);
  state.writes.clear();
  state.reads.clear();
}

function startElection(state: State, ctx: Context): void {
  adoptTerm(state, state.term + 1, ctx);
  state.role = 'candidate';
  state.votedFor = ctx.id;
  state.votes = new Set();
  void ctx.persist();
  restartElectionTimer(ctx);
  const vote: Vote = { type: 'vote', term: state.term, lastIndex: lastIndex(state), lastTerm: lastTerm(state) };
  for (const peer of ctx.peers) ctx.send(peer, vote);
  countVote(state, ctx.id, ctx);
}

function onVote(state: State, candidate: NodeId, vote: Vote, ctx: Context): Reply {
  const isUpToDate = (vote.lastTerm - lastTerm(state) || vote.lastIndex - lastIndex(state)) >= 0;
  if (!isUpToDate || (state.votedFor ?? candidate) !== candidate) return { term: state.term, ok: false };
  state.votedFor = candidate;
  void ctx.persist();
  restartElectionTimer(ctx);
  return { term: state.term, ok: true };
}

function countVote(state: State, voter: NodeId, ctx: Context): void {
  state.votes.add(voter);
  if (state.votes.size < majority(ctx)) return;
  state.role = 'leader';
  state.leaderId = ctx.id;
  state.noOpIndex = lastIndex(state) + 1;
  for (const peer of ctx.peers) {
    state.progress.set(peer, { nextIndex: state.noOpIndex, matchIndex: 0, round: 0, transfer: null });
  }
  ctx.cancelTimer('election');
  ctx.setTimer('heartbeat', HEARTBEAT_MS);
  propose(state, null, ctx);
}

// Clients

function onClient(state: State, request: KvRequest, client: RequestId, ctx: Context): void {
  const { leaderId } = state;
  if (leaderId === ctx.id && request.type !== 'read') {
    state.writes.set(lastIndex(state) + 1, client);
    propose(state, request, ctx);
  } else if (leaderId !== null && request.type === 'read') {
    state.reads.set(client, { key: request.key, index: null });
    if (leaderId === ctx.id) beginRound(state, client, true, ctx);
    else ctx.send(leaderId, { type: 'readIndex', term: state.term, client });
  } else {
    ctx.reply({ type: 'error', code: 11, leaderId }, client);
  }
}

function onReadIndex(state: State, ctx: Context): Reply | undefined {
  if (state.role !== 'leader') return { term: state.term, ok: false };
  beginRound(state, ctx.request as RequestId, false, ctx);
  return undefined;
}

function beginRound(state: State, caller: RequestId, isOwn: boolean, ctx: Context): void {
  // Until its no-op commits, a new leader's commit index may be behind that of the previous leader.
  const index = Math.max(state.commitIndex, state.noOpIndex);
  state.questions.push({ caller, isOwn, round: ++state.round, index });
  requestConfirmations(state, ctx);
  answerQuestions(state, ctx);
}

function requestConfirmations(state: State, ctx: Context): void {
  for (const peer of ctx.peers) ctx.send(peer, { type: 'confirm', term: state.term, round: state.round });
}

function answerQuestions(state: State, ctx: Context): void {
  const confirmedRound = reachedByMajority(state, 'round', state.round, ctx);
  const confirmed = state.questions.filter(({ round }) => round <= confirmedRound);
  state.questions = state.questions.slice(confirmed.length);
  for (const { caller, isOwn, index } of confirmed) {
    if (isOwn) setReadIndex(state, caller, index, ctx);
    else ctx.reply({ term: state.term, ok: true, position: index }, caller);
  }
}

/** `index` is undefined if the other server no longer leads. */
function setReadIndex(state: State, client: RequestId, index: number | undefined, ctx: Context): void {
  const read = state.reads.get(client);
  if (read === undefined || read.index !== null) return;
  if (index === undefined) {
    state.reads.delete(client);
    return ctx.reply({ type: 'error', code: 11, leaderId: null }, client);
  }
  read.index = index;
  serveReads(state, ctx);
}

function serveReads(state: State, ctx: Context): void {
  for (const [client, { key, index }] of state.reads) {
    if (index === null || index > state.lastApplied) continue;
    state.reads.delete(client);
    const value = state.machine.values.get(key);
    ctx.reply(value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value }, client);
  }
}

// Replication: the leader

function propose(state: State, request: KvRequest | null, ctx: Context): void {
  state.log.push({ term: state.term, request });
  void ctx.persist();
  // The other followers get the entry after their next reply.
  for (const [peer, progress] of state.progress) {
    if (progress.nextIndex === lastIndex(state)) replicate(state, peer, progress, ctx);
  }
  advanceCommit(state, ctx);
}

function sendHeartbeats(state: State, ctx: Context): void {
  ctx.setTimer('heartbeat', HEARTBEAT_MS);
  for (const [peer, progress] of state.progress) replicate(state, peer, progress, ctx);
  if (state.questions.length > 0) requestConfirmations(state, ctx);
}

function replicate(state: State, peer: NodeId, progress: Progress, ctx: Context): void {
  const prevIndex = progress.nextIndex - 1;
  const prevTerm = termAt(state, prevIndex);
  if (prevTerm !== undefined) {
    const entries = entriesAfter(state, prevIndex).slice(0, MAX_ENTRIES_PER_MESSAGE);
    return ctx.send(peer, {
      type: 'append',
      term: state.term,
      prevIndex,
      prevTerm,
      entries,
      commit: state.commitIndex,
    });
  }
  const { snapshot, offset } = (progress.transfer ??= { snapshot: { ...state.snapshot }, offset: 0 });
  const end = offset + CHUNK_LENGTH;
  const part = { ...snapshot, data: snapshot.data.slice(offset, end) };
  ctx.send(peer, { type: 'chunk', term: state.term, part, offset, done: end >= snapshot.data.length });
}

/** Returns whether the reply told something new. A late or duplicated one must not cause another message. */
function recordAnswer(progress: Progress, rpc: Append | Chunk, { ok, position = 0 }: Reply): boolean {
  const { transfer, matchIndex, nextIndex } = progress;
  if (ok) {
    const end = rpc.type === 'append' ? rpc.prevIndex + rpc.entries.length : rpc.part.index;
    if (end <= matchIndex) return false;
    Object.assign(progress, { matchIndex: end, nextIndex: end + 1, transfer: null });
  } else if (rpc.type === 'append') {
    if (rpc.prevIndex + 1 !== nextIndex || rpc.prevIndex <= matchIndex) return false;
    progress.nextIndex = Math.max(matchIndex + 1, position);
  } else {
    if (transfer?.snapshot.index !== rpc.part.index || transfer.offset !== rpc.offset) return false;
    transfer.offset = position;
  }
  return true;
}

function advanceCommit(state: State, ctx: Context): void {
  const index = reachedByMajority(state, 'matchIndex', lastIndex(state), ctx);
  if (index >= state.noOpIndex) commitUpTo(state, index, ctx);
}

/** Returns the highest value of `field` that a majority has reached. `own` is the leader's value. */
function reachedByMajority(state: State, field: 'matchIndex' | 'round', own: number, ctx: Context): number {
  const values = [own, ...[...state.progress.values()].map((progress) => progress[field])];
  return values.sort((a, b) => b - a)[majority(ctx) - 1] ?? 0;
}

// Replication: the follower

function onAppend(state: State, { prevIndex, prevTerm, entries, commit }: Append, ctx: Context): Reply {
  if (!hasEntry(state, prevIndex, prevTerm)) {
    const shared = prevIndex > lastIndex(state) ? lastIndex(state) : state.commitIndex;
    return { term: state.term, ok: false, position: shared + 1 };
  }
  const firstNew = entries.findIndex(({ term }, offset) => !hasEntry(state, prevIndex + 1 + offset, term));
  if (firstNew >= 0) {
    state.log.splice(prevIndex + firstNew - state.snapshot.index, Infinity, ...entries.slice(firstNew));
    void ctx.persist();
  }
  commitUpTo(state, Math.min(commit, prevIndex + entries.length), ctx);
  return { term: state.term, ok: true };
}

function onChunk(state: State, { part, offset, done }: Chunk, ctx: Context): Reply {
  if (part.index <= state.commitIndex) return { term: state.term, ok: true };
  const received = state.incoming?.index === part.index ? state.incoming.data : '';
  if (offset !== received.length) return { term: state.term, ok: false, position: received.length };
  const snapshot = { ...part, data: received + part.data };
  state.incoming = done ? null : snapshot;
  if (!done) return { term: state.term, ok: false, position: snapshot.data.length };
  saveSnapshot(state, snapshot, ctx);
  restoreSnapshot(state);
  serveReads(state, ctx);
  return { term: state.term, ok: true };
}

// The log

function lastIndex(state: State): number {
  return state.snapshot.index + state.log.length;
}

function lastTerm(state: State): number {
  return state.log.at(-1)?.term ?? state.snapshot.term;
}

function termAt(state: State, index: number): number | undefined {
  return index === state.snapshot.index ? state.snapshot.term : state.log[index - state.snapshot.index - 1]?.term;
}

/** Whether this server has the current leader's entry. Discarded entries are committed, so they always match. */
function hasEntry(state: State, index: number, term: number): boolean {
  return index < state.snapshot.index || termAt(state, index) === term;
}

function entriesAfter(state: State, index: number): Entry[] {
  return state.log.slice(index - state.snapshot.index);
}

// The state machine and its snapshots

function commitUpTo(state: State, index: number, ctx: Context): void {
  if (index <= state.commitIndex) return;
  state.commitIndex = index;
  for (const entry of entriesAfter(state, state.lastApplied).slice(0, index - state.lastApplied)) {
    const result = entry.request && executeOnce(state.machine, entry.request);
    ctx.apply(++state.lastApplied, entry, result);
    const client = state.writes.get(state.lastApplied);
    state.writes.delete(state.lastApplied);
    if (client !== undefined) ctx.reply(result, client);
  }
  serveReads(state, ctx);
  if (index - state.snapshot.index < SNAPSHOT_EVERY) return;
  saveSnapshot(state, { index, term: termAt(state, index) ?? 0, data: encode(state.machine) }, ctx);
}

function executeOnce({ values, sessions }: Machine, request: KvRequest): KvReply {
  const session = sessions.get(request.clientId);
  if (session !== undefined && request.seq === session.seq) return session.reply;
  if (session !== undefined && request.seq < session.seq) return { type: 'error', code: 13 };
  const reply = execute(values, request);
  sessions.set(request.clientId, { seq: request.seq, reply });
  return reply;
}

/** Reads never reach the log. */
function execute(values: Machine['values'], request: KvRequest): KvReply {
  if (request.type === 'cas') {
    if (!values.has(request.key)) return { type: 'error', code: 20 };
    if (values.get(request.key) !== request.from) return { type: 'error', code: 22 };
    values.set(request.key, request.to);
    return { type: 'cas_ok' };
  }
  if (request.type === 'write') values.set(request.key, request.value);
  return { type: 'write_ok' };
}

function saveSnapshot(state: State, snapshot: Snapshot, ctx: Context): void {
  state.log = hasEntry(state, snapshot.index, snapshot.term) ? entriesAfter(state, snapshot.index) : [];
  state.snapshot = snapshot;
  void ctx.persist();
}

function restoreSnapshot(state: State): void {
  const [values, sessions] = JSON.parse(state.snapshot.data) as [[string, Plain][], [string, Session][]];
  state.machine = { values: new Map(values), sessions: new Map(sessions) };
  state.commitIndex = state.snapshot.index;
  state.lastApplied = state.snapshot.index;
}

function encode({ values, sessions }: Machine): string {
  return JSON.stringify([[...values], [...sessions]]);
}
