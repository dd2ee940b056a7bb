import type { NodeId } from '../../harness/node/node.ts';
import { withOverrides } from '../../harness/node/with-overrides.ts';
import { snapshotThreshold } from '../raft/assemble.ts';
import { defaultApplyChannel } from '../raft/default-parts.ts';
import type { InstallSnapshot } from '../raft/messages.ts';
import type { ElectionPart, LivePart, RaftContext, SnapshotPart, WholeParts } from '../raft/parts.ts';
import { nextMessageFor, takeReply } from '../raft/replication.ts';
import type { MembershipContext, MembershipParts } from './parts.ts';
import type { Configuration, ServerState } from './state.ts';

export type ServerContext = MembershipContext & RaftContext;

/** Adapts Raft's reference parts, which are synchronous and assume a fixed cluster, to consult the membership part. */
export function adaptParts(parts: MembershipParts): WholeParts {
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
