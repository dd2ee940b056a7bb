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
