// Uses the lowest limits, and derives every configuration from the log instead of reading `state.configuration`. It
// replicates to a removed server until the removal is committed, and admits votes whenever it knows no leader.

import {
  raftTiming,
  type ChangeReply,
  type ChangeRequest,
  type Configuration,
  type MembershipContext,
  type MembershipState,
  type NodeId,
  type RequestVote,
} from '#harness';

const FAST_ROUND_MS = 150;
const MAX_ROUNDS = 3;
const STALL_MS = 300;

/** A log index and the time at which it was observed. */
interface Mark {
  index: number;
  atMs: number;
}

interface Newcomer {
  server: NodeId;
  roundsLeft: number;
  round: Mark;
  progress: Mark;
}

interface Own {
  caller?: { request: MembershipContext['request'] };
  newcomer?: Newcomer;
}

const own = (state: MembershipState): Own => state.own;

function configurationsInLog(state: MembershipState): Configuration[] {
  return state.log.flatMap(({ command }, offset) =>
    command.op === 'configure' ? [{ index: state.lastDiscardedIndex + offset + 1, servers: [...command.servers] }] : [],
  );
}

function configurationAt(state: MembershipState, last: number): Configuration {
  return (
    configurationsInLog(state)
      .filter(({ index }) => index <= last)
      .pop() ?? state.baseConfiguration
  );
}

function isConfigurationCommitted(state: MembershipState): boolean {
  return currentConfiguration(state).index <= state.commitIndex;
}

function members(state: MembershipState): readonly NodeId[] {
  return currentConfiguration(state).servers;
}

function configure(state: MembershipState, servers: NodeId[], ctx: MembershipContext): void {
  ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers: servers.sort() } });
  void ctx.persist();
}

function finishChange(state: MembershipState, reply: ChangeReply, ctx: MembershipContext): void {
  const { caller } = own(state);
  if (caller) ctx.reply(reply, caller.request);
  delete own(state).caller;
  delete own(state).newcomer;
}

export function currentConfiguration(state: MembershipState): Configuration {
  return configurationAt(state, Infinity);
}

export function snapshotConfiguration(state: MembershipState): Configuration {
  return configurationAt(state, state.lastApplied);
}

export function isQuorum(state: MembershipState, servers: readonly NodeId[]): boolean {
  return members(state).reduce((margin, member) => margin + (servers.includes(member) ? 1 : -1), 0) > 0;
}

export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
  return !isConfigurationCommitted(state) || members(state).includes(ctx.id);
}

export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
  const isLeaderSilent = ctx.now() >= state.heardAtMs + raftTiming.electionTimeoutMsMin;
  return state.role !== 'leader' && (state.leaderId === null || isLeaderSilent);
}

export function replicationTargets(state: MembershipState, ctx: MembershipContext): readonly NodeId[] {
  const { index, servers } = currentConfiguration(state);
  const previous = isConfigurationCommitted(state) ? [] : configurationAt(state, index - 1).servers;
  return ctx.peers.filter(
    (peer) => servers.includes(peer) || previous.includes(peer) || peer === own(state).newcomer?.server,
  );
}

export function onChangeRequest(
  state: MembershipState,
  { type, server }: ChangeRequest,
  ctx: MembershipContext,
): ChangeReply | undefined {
  const isAddition = type === 'AddServer';
  const others = members(state).filter((member) => member !== server);
  if (isAddition === members(state).includes(server) || others.length === 0) return { ok: false, error: 'invalid' };
  if (own(state).caller || !isConfigurationCommitted(state)) return { ok: false, error: 'busy' };
  if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };

  own(state).caller = { request: ctx.request };
  if (isAddition) {
    own(state).newcomer = {
      server,
      roundsLeft: MAX_ROUNDS,
      round: { index: ctx.log.lastIndex(state), atMs: ctx.now() },
      progress: { index: state.matchIndex[server] ?? 0, atMs: ctx.now() },
    };
  } else {
    configure(state, others, ctx);
  }
  return undefined;
}

function advanceCatchUp(
  state: MembershipState,
  newcomer: Newcomer,
  ctx: MembershipContext,
): 'ready' | 'behind' | 'failed' {
  const atMs = ctx.now();
  const index = state.matchIndex[newcomer.server] ?? 0;
  if (index > newcomer.progress.index) newcomer.progress = { index, atMs };
  if (index < newcomer.round.index) return atMs - newcomer.progress.atMs >= STALL_MS ? 'failed' : 'behind';
  if (atMs - newcomer.round.atMs < FAST_ROUND_MS) return 'ready';
  newcomer.roundsLeft--;
  newcomer.round = { index: ctx.log.lastIndex(state), atMs };
  return newcomer.roundsLeft > 0 ? 'behind' : 'failed';
}

export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
  const { newcomer } = own(state);
  if (newcomer) {
    const status = advanceCatchUp(state, newcomer, ctx);
    if (status === 'failed') finishChange(state, { ok: false, error: 'timeout' }, ctx);
    if (status === 'ready') {
      delete own(state).newcomer;
      configure(state, [...members(state), newcomer.server], ctx);
    }
  } else if (isConfigurationCommitted(state)) {
    finishChange(state, { ok: true }, ctx);
    if (!members(state).includes(ctx.id)) state.role = 'follower';
  }
}

export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
  finishChange(state, { ok: false, error: 'unknown' }, ctx);
}
