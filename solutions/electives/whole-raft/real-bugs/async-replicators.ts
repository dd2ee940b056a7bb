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
