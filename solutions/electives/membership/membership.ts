import {
  raftTiming,
  type ChangeReply,
  type ChangeRequest,
  type Configuration,
  type Index,
  type MembershipContext,
  type MembershipState,
  type Milliseconds,
  type NodeId,
  type RequestId,
  type RequestVote,
} from '#harness';

const ROUNDS_MAX = 10;
const STALL_MS = 600;

interface CatchUp {
  readonly server: NodeId;
  round: { readonly number: number; readonly target: Index; readonly startMs: Milliseconds };
  progress: { readonly matchIndex: Index; readonly atMs: Milliseconds };
}

/** The change in progress. Its entry is in the log unless a server is still catching up. */
interface Change {
  readonly request: RequestId | undefined;
  catchUp?: CatchUp;
}

/** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
export function currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration {
  return configurationAt(state, ctx.log.lastIndex(state));
}

/** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
export function snapshotConfiguration(state: MembershipState, _ctx: MembershipContext): Configuration {
  return configurationAt(state, state.lastApplied);
}

function configurationAt(state: MembershipState, last: Index): Configuration {
  for (let index = last; index > state.lastDiscardedIndex; index--) {
    const command = state.log[index - state.lastDiscardedIndex - 1]?.command;
    if (command?.op === 'configure') return { index, servers: command.servers };
  }
  return state.baseConfiguration;
}

/** Whether these distinct servers suffice to win an election or commit an entry. */
export function isQuorum(state: MembershipState, servers: readonly NodeId[], _ctx: MembershipContext): boolean {
  const members = state.configuration.servers;
  return 2 * servers.filter((id) => members.includes(id)).length > members.length;
}

/** Whether to start an election now that the election timer has fired. */
export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
  return state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex;
}

/** Whether to process a RequestVote. False denies the vote without adopting its term. */
export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
  if (state.role === 'leader') return false;
  return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
}

/** Returns the servers to which the leader replicates its log. */
export function replicationTargets(state: MembershipState, _ctx: MembershipContext): readonly NodeId[] {
  const catchUp = changeOf(state)?.catchUp;
  return catchUp ? [...state.configuration.servers, catchUp.server] : state.configuration.servers;
}

/** Handles a request at the leader. Returns a refusal, or undefined to reply later. */
export function onChangeRequest(
  state: MembershipState,
  request: ChangeRequest,
  ctx: MembershipContext,
): ChangeReply | undefined {
  // This also guarantees that every configuration from an earlier term is committed.
  if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };
  if (changeOf(state)) return { ok: false, error: 'busy' };

  const { server } = request;
  const members = state.configuration.servers;
  const change: Change = { request: ctx.request };
  if (request.type === 'AddServer') {
    if (members.includes(server)) return { ok: false, error: 'invalid' };
    change.catchUp = { server, round: beginRound(state, 1, ctx), progress: { matchIndex: 0, atMs: ctx.now() } };
  } else {
    if (!members.includes(server) || members.length === 1) return { ok: false, error: 'invalid' };
    const remaining = members.filter((id) => id !== server);
    appendConfiguration(state, remaining, ctx);
  }
  state.own['change'] = change;
  return undefined;
}

/** Called at the leader after every event, with matchIndex and commitIndex up to date. */
export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
  const change = changeOf(state);
  if (change?.catchUp) {
    const status = advanceCatchUp(state, change.catchUp, ctx);
    if (status === 'failed') finish(state, { ok: false, error: 'timeout' }, ctx);
    if (status === 'done') {
      appendConfiguration(state, [...state.configuration.servers, change.catchUp.server], ctx);
      delete change.catchUp;
    }
    return;
  }
  if (state.configuration.index > state.commitIndex) return;
  finish(state, { ok: true }, ctx);
  if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';
}

/** Called when this server has lost or given up its leadership. */
export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
  finish(state, { ok: false, error: 'unknown' }, ctx);
}

function advanceCatchUp(
  state: MembershipState,
  catchUp: CatchUp,
  ctx: MembershipContext,
): 'running' | 'done' | 'failed' {
  const matchIndex = state.matchIndex[catchUp.server] ?? 0;
  if (matchIndex > catchUp.progress.matchIndex) catchUp.progress = { matchIndex, atMs: ctx.now() };
  const { round, progress } = catchUp;
  if (matchIndex < round.target) return ctx.now() - progress.atMs > STALL_MS ? 'failed' : 'running';
  if (ctx.now() - round.startMs < raftTiming.electionTimeoutMsMax) return 'done';
  if (round.number === ROUNDS_MAX) return 'failed';
  catchUp.round = beginRound(state, round.number + 1, ctx);
  return 'running';
}

function beginRound(state: MembershipState, number: number, ctx: MembershipContext): CatchUp['round'] {
  return { number, target: ctx.log.lastIndex(state), startMs: ctx.now() };
}

function appendConfiguration(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): void {
  ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers } });
  void ctx.persist();
}

function finish(state: MembershipState, reply: ChangeReply, ctx: MembershipContext): void {
  const change = changeOf(state);
  if (change) ctx.reply(reply, change.request);
  delete state.own['change'];
}

function changeOf(state: MembershipState): Change | undefined {
  return state.own['change'] as Change | undefined;
}
