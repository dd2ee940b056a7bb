import type { Context, NodeEvent, NodeProgram } from '../../harness/node/node.ts';
import { electionTiming } from '../../harness/node/timing.ts';
import { lastIndexOf, termOf } from '../raft/accessors.ts';
import { dispatch, finishStep, notifyOnApply } from '../raft/assemble.ts';
import { lastDurableIndex } from '../raft/replication.ts';
import type { Index } from '../raft/state.ts';
import { adaptParts, type ServerContext } from './adapt-parts.ts';
import { withCheckedAppend, withCheckedResults } from './checked-part.ts';
import { configurationAt } from './configuration.ts';
import { isChangeRequest, type MembershipPart, type MembershipParts } from './parts.ts';
import { freshMembershipState, membershipDurableFields, type ServerState } from './state.ts';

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
