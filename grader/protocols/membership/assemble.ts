import { withOverrides } from '../../harness/node/context-overrides.ts';
import type { Context, NodeEvent, NodeProgram, NodeId } from '../../harness/node/node.ts';
import { electionTiming } from '../../harness/node/timing.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { lastIndexOf, termOf } from '../raft/trace-types.ts';
import { dispatch, finishStep, notifyOnApply, snapshotThreshold } from '../raft/assemble.ts';
import { defaultApplyChannel } from '../raft/default-parts.ts';
import type { LogAccess } from '../raft/log.ts';
import type { InstallSnapshot } from '../raft/messages.ts';
import type { ElectionPart, LivePart, RaftContext, SnapshotPart, WholeParts } from '../raft/parts.ts';
import { lastDurableIndex, nextMessageFor, takeReply } from '../raft/replication.ts';
import type { Index } from '../raft/state.ts';
import { configurationAt } from './configuration.ts';
import { isChangeRequest, type MembershipPart, type MembershipParts, type MembershipContext } from './parts.ts';
import {
  freshMembershipState,
  membershipDurableFields,
  type ServerState,
  type Configuration,
  type MembershipEntry,
} from './state.ts';

/** Builds a Raft server with no-ops and snapshots. The membership part defines its quorums and replication targets. */
export function assembleMembership(supplied: MembershipParts): NodeProgram<ServerState> {
  const membership = withCheckedResults(supplied.membership);
  const log = withCheckedAppend(supplied.snapshots.log);
  const parts = adaptParts({ ...supplied, membership });

  const contextOf = (state: ServerState, context: Context): ServerContext => {
    const ctx = Object.assign(context, { log }) as ServerContext;
    notifyOnApply(state, ctx, parts);
    return ctx;
  };

  /** A leader replicates a new configuration at once. */
  const updateConfiguration = (state: ServerState, ctx: ServerContext, indexBefore: Index): void => {
    state.configuration = membership.currentConfiguration(state, ctx);
    if (state.role === 'leader' && state.configuration.index !== indexBefore)
      void parts.live.replicate(state, ctx, parts);
  };

  /** Runs `action`, and updates the configuration if that changes the log. */
  const trackLog = (state: ServerState, ctx: ServerContext, action: () => unknown): unknown => {
    const configurationIndex = state.configuration.index;
    const lastIndex = lastIndexOf(state);
    const lastTerm = termOf(state, lastIndex);
    const result = action();
    if (lastIndexOf(state) !== lastIndex || termOf(state, lastIndex) !== lastTerm)
      updateConfiguration(state, ctx, configurationIndex);
    return result;
  };

  const handle = (state: ServerState, event: NodeEvent, ctx: ServerContext): unknown => {
    if (event.kind === 'client' && state.role === 'leader' && isChangeRequest(event.message))
      return membership.onChangeRequest(state, event.message, ctx);
    const reply = dispatch(state, event, ctx, parts);
    if (event.kind === 'start') {
      // There are no leases to protect, so a server may vote as soon as it has started.
      state.heardAtMs = ctx.now() - electionTiming.electionTimeoutMsMax;
      state.configuration = membership.currentConfiguration(state, ctx);
    }
    return reply;
  };

  return {
    fresh: (id, peers) => ({ ...freshMembershipState(id, peers), machine: parts.machine.newMachine() }) as ServerState,
    durable: membershipDurableFields,
    step: (state, event, context) => {
      const ctx = contextOf(state, context);
      return trackLog(state, ctx, () => handle(state, event, ctx));
    },
    afterStep: (state, before, context) => {
      const ctx = contextOf(state, context);
      if (before.role === 'leader' && state.role === 'leader') {
        // The part may have appended a configuration after a sleep, outside any handler.
        if (lastIndexOf(state) > lastIndexOf(before) && configurationAt(state).index > state.configuration.index)
          updateConfiguration(state, ctx, state.configuration.index);
        advanceCommit(state, ctx, membership);
        void parts.machine.applyCommitted(state, ctx);
        trackLog(state, ctx, () => membership.advanceChange(state, ctx));
      }
      trackLog(state, ctx, () => finishStep(state, before, ctx, parts));
    },
  };
}

/** Commits the last entry of the current term that a quorum has stored. */
function advanceCommit(state: ServerState, ctx: ServerContext, membership: MembershipPart): void {
  if (state.commitIndex >= lastIndexOf(state)) return;
  const stored = Object.entries({ [ctx.id]: lastDurableIndex(state, ctx), ...state.matchIndex });
  for (const index of new Set(stored.map(([, last]) => last).sort((a, b) => b - a))) {
    if (index <= state.commitIndex || termOf(state, index) !== state.currentTerm) return;
    const holders = stored.filter(([, last]) => last >= index).map(([id]) => id);
    if (membership.isQuorum(state, holders, ctx)) state.commitIndex = index;
  }
}

export type ServerContext = MembershipContext & RaftContext;

/** Adapts Raft's reference parts, which are synchronous and assume a fixed cluster, to consult the membership part. */
function adaptParts(parts: MembershipParts): WholeParts {
  return {
    ...parts,
    channel: defaultApplyChannel,
    election: adaptElection(parts),
    live: adaptReplication(parts),
    snapshots: adaptSnapshots(parts),
  };
}

function adaptElection({ election, membership }: MembershipParts): ElectionPart {
  // Task 5 counts a majority of all machines, so recount the votes against the current configuration.
  const recount = (state: ServerState, ctx: ServerContext): void => {
    state.role = 'candidate';
    if (membership.isQuorum(state, [...state.votesGranted], ctx)) state.role = 'leader';
  };
  return {
    ...election,
    startElection(state: ServerState, ctx: ServerContext) {
      if (!membership.mayCampaign(state, ctx)) return;
      const peers = ctx.peers.filter((peer) => state.configuration.servers.includes(peer));
      void election.startElection(state, withOverrides(ctx, { peers }));
      recount(state, ctx);
    },
    onVoteReply(state: ServerState, answer, ctx: ServerContext) {
      const votes = state.votesGranted.length;
      const { role } = state;
      void election.onVoteReply(state, answer, ctx);
      // Task 5 also counts after a duplicate vote, which must not change the role.
      if (state.votesGranted.length > votes) recount(state, ctx);
      else if (state.role === 'leader') state.role = role;
    },
    onRequestVote: (state: ServerState, request, ctx: ServerContext) =>
      membership.admitsVote(state, request, ctx)
        ? election.onRequestVote(state, request, ctx)
        : { term: state.currentTerm, voteGranted: false },
  };
}

/** Replicates to the membership part's targets. The node commits at the end of each step. */
function adaptReplication({ live, membership }: MembershipParts): LivePart {
  const replicate = (state: ServerState, ctx: ServerContext, parts: WholeParts): void => {
    for (const peer of membership.replicationTargets(state, ctx))
      ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
  };
  return {
    ...live,
    replicate,
    propose(state: ServerState, { command }, ctx: ServerContext, parts) {
      const term = state.currentTerm;
      ctx.log.append(state, { term, command });
      if (ctx.request !== undefined)
        state.waiting.push({ index: ctx.log.lastIndex(state), term, request: ctx.request });
      replicate(state, ctx, parts);
      void ctx.persist();
    },
    onReplicated(state, answer, ctx, parts) {
      // Task 1 retries with an AppendEntries, but the peer may need the snapshot.
      const send = (peer: NodeId): void => ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      return takeReply(state, answer, withOverrides(ctx, { send }), parts);
    },
    onDurable: () => undefined,
    onSteppedDown(state: ServerState, ctx: ServerContext) {
      live.onSteppedDown(state, ctx);
      membership.onSteppedDown(state, ctx);
    },
  };
}

/** Stores and transfers a configuration with each snapshot. Raft thesis §5.1. */
function adaptSnapshots({ snapshots, membership }: MembershipParts): SnapshotPart {
  return {
    ...snapshots,
    compact(state: ServerState, ctx: ServerContext) {
      if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
      state.baseConfiguration = membership.snapshotConfiguration(state, ctx);
      void snapshots.compact(state, ctx);
    },
    makeInstallSnapshot(state: ServerState, peer, ctx) {
      const message = snapshots.makeInstallSnapshot(state, peer, ctx);
      return message && { lastConfig: state.baseConfiguration, ...message };
    },
    onInstallSnapshot(state: ServerState, message: InstallSnapshot & { readonly lastConfig: Configuration }, ctx) {
      const { snapshot } = state;
      // The snapshot and its configuration must reach the disk in one write.
      const persist = (): Promise<void> => {
        if (state.snapshot !== snapshot) state.baseConfiguration = message.lastConfig;
        return ctx.persist();
      };
      return snapshots.onInstallSnapshot(state, message, withOverrides(ctx, { persist }));
    },
  };
}

/** Validates the results that the node relies on, so that an error names the function responsible. */
function withCheckedResults(part: MembershipPart): MembershipPart {
  return {
    ...part,
    currentConfiguration: (state, ctx) =>
      copyConfiguration(part.currentConfiguration(state, ctx), 'currentConfiguration'),
    snapshotConfiguration: (state, ctx) =>
      copyConfiguration(part.snapshotConfiguration(state, ctx), 'snapshotConfiguration'),
    replicationTargets: (state, ctx) => {
      const targets = part.replicationTargets(state, ctx);
      if (!Array.isArray(targets))
        throw new TypeError(`replicationTargets must return an array, but returned ${inlineValue(targets)}`);
      return ctx.peers.filter((peer) => targets.includes(peer));
    },
  };
}

function copyConfiguration(result: Configuration | undefined, name: string): Configuration {
  if (typeof result?.index !== 'number' || !Array.isArray(result.servers))
    throw new TypeError(`${name} must return { index, servers }, but returned ${inlineValue(result)}`);
  return { index: result.index, servers: result.servers.toSorted() };
}

/** Rejects a malformed configuration where it is appended, instead of where it is first read. */
export function withCheckedAppend(log: LogAccess): LogAccess {
  return {
    ...log,
    append(state, ...entries) {
      for (const { command } of entries as readonly Partial<MembershipEntry>[])
        if (command?.op === 'configure' && !Array.isArray(command.servers))
          throw new TypeError(
            `A configure command needs an array in \`servers\`, but the command is ${inlineValue(command)}`,
          );
      log.append(state, ...entries);
    },
  };
}
