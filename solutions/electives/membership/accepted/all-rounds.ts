// Uses the highest limits, always runs all twenty rounds, and checks only the duration of the last round. A request
// becomes a job that advanceChange moves through its stages. It uses deadlines instead of elapsed times.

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

const FAST_ROUND_MS = 300;
const ROUNDS = 20;
const STALL_MS = 2000;

interface Round {
  readonly count: number;
  readonly goal: number;
  readonly slowAtMs: number;
}

interface Syncing {
  readonly kind: 'syncing';
  readonly server: NodeId;
  readonly round: Round;
  readonly matched: number;
  readonly stalledAtMs: number;
}

type Stage = Syncing | { readonly kind: 'appended'; readonly index: number } | { readonly kind: 'failed' };

interface Job {
  readonly caller: MembershipContext['request'];
  stage: Stage;
}

const jobOf = (state: MembershipState): Job | null | undefined => state.own['job'] as Job | null | undefined;

function latestConfiguration(state: MembershipState, entries: MembershipState['log']): Configuration {
  return entries.reduce<Configuration>(
    (found, { command }, offset) =>
      command.op === 'configure' ? { index: state.lastDiscardedIndex + 1 + offset, servers: command.servers } : found,
    state.baseConfiguration,
  );
}

function isRemovalCommitted({ configuration, commitIndex }: MembershipState, id: NodeId): boolean {
  return configuration.index <= commitIndex && !configuration.servers.includes(id);
}

function beginRound(state: MembershipState, count: number, ctx: MembershipContext): Round {
  return { count, goal: ctx.log.lastIndex(state), slowAtMs: ctx.now() + FAST_ROUND_MS };
}

function append(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): Stage {
  ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers } });
  void ctx.persist();
  return { kind: 'appended', index: ctx.log.lastIndex(state) };
}

function sync(state: MembershipState, stage: Syncing, ctx: MembershipContext): Stage {
  const { server, round } = stage;
  const matched = state.matchIndex[server] ?? 0;
  const next = matched > stage.matched ? { ...stage, matched, stalledAtMs: ctx.now() + STALL_MS } : stage;
  if (matched < round.goal) return ctx.now() < next.stalledAtMs ? next : { kind: 'failed' };
  if (round.count < ROUNDS) return sync(state, { ...next, round: beginRound(state, round.count + 1, ctx) }, ctx);
  return ctx.now() < round.slowAtMs ? append(state, [server, ...state.configuration.servers], ctx) : { kind: 'failed' };
}

function finishJob(state: MembershipState, job: Job, reply: ChangeReply, ctx: MembershipContext): void {
  state.own['job'] = null;
  ctx.reply(reply, job.caller);
}

export function currentConfiguration(state: MembershipState): Configuration {
  return latestConfiguration(state, state.log);
}

export function snapshotConfiguration(state: MembershipState): Configuration {
  return latestConfiguration(state, state.log.slice(0, state.lastApplied - state.lastDiscardedIndex));
}

export function isQuorum({ configuration }: MembershipState, servers: readonly NodeId[]): boolean {
  const missing = configuration.servers.filter((member) => !servers.includes(member));
  return 2 * missing.length < configuration.servers.length;
}

export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
  return !isRemovalCommitted(state, ctx.id);
}

export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
  return state.role !== 'leader' && ctx.now() > state.heardAtMs + raftTiming.electionTimeoutMsMin;
}

export function replicationTargets(state: MembershipState, ctx: MembershipContext): readonly NodeId[] {
  const stage = jobOf(state)?.stage;
  const newcomers = stage?.kind === 'syncing' ? [stage.server] : [];
  return [...new Set([ctx.id, ...newcomers, ...state.configuration.servers])];
}

export function onChangeRequest(
  state: MembershipState,
  { type, server }: ChangeRequest,
  ctx: MembershipContext,
): ChangeReply | undefined {
  const { index, servers } = state.configuration;
  const isValid = type === 'AddServer' ? !servers.includes(server) : servers.includes(server) && servers.length > 1;
  if (jobOf(state) || index > state.commitIndex) return { ok: false, error: 'busy' };
  if (!isValid) return { ok: false, error: 'invalid' };
  if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };

  const stage: Stage =
    type === 'RemoveServer'
      ? append(
          state,
          servers.filter((member) => member !== server),
          ctx,
        )
      : { kind: 'syncing', server, round: beginRound(state, 1, ctx), matched: 0, stalledAtMs: ctx.now() + STALL_MS };
  state.own['job'] = { caller: ctx.request, stage } satisfies Job;
  return undefined;
}

export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
  const job = jobOf(state);
  if (job) {
    if (job.stage.kind === 'syncing') job.stage = sync(state, job.stage, ctx);
    if (job.stage.kind === 'failed') finishJob(state, job, { ok: false, error: 'timeout' }, ctx);
    if (job.stage.kind === 'appended' && job.stage.index <= state.commitIndex) finishJob(state, job, { ok: true }, ctx);
  }
  if (isRemovalCommitted(state, ctx.id)) state.role = 'follower';
}

export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
  const job = jobOf(state);
  if (job) finishJob(state, job, { ok: false, error: 'unknown' }, ctx);
}
