import type { Lies } from '../../harness/node/behaviour.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { isClientTimer } from '../pbft/assemble.ts';
import { findLostPbftQuorum, pbftPlayConfig } from '../pbft/factory.ts';
import { pbftForgeries } from '../pbft/forgeries.ts';
import { pbftView } from '../pbft/view.ts';
import { assembleViewChange, VIEW_TIMER, viewChangeContext } from './assemble.ts';
import { isNewView, isViewChange, isViewChangeOrNewView } from './messages.ts';
import type { ViewChangeParts } from './parts.ts';
import { describeView } from './presentation.ts';
import { viewChangeInvariants, viewChangeRules } from './rules.ts';
import { freshReplica, type Replica } from './state.ts';
import type { Context } from '../../harness/node/node.ts';
import { withOverrides } from '../../harness/node/context-overrides.ts';
import { defineFactory } from '../../harness/protocol/define.ts';

/** An equivocating replica also hides its certificates, and drops a request from its NEW-VIEW. */
const viewChangeForgeries: Lies = {
  ...pbftForgeries,
  contradict: (message, received) => {
    if (isViewChange(message)) return message.prepared.length > 0 ? { ...message, prepared: [] } : undefined;
    if (isNewView(message))
      return message.prePrepares.length > 0 ? { ...message, prePrepares: message.prePrepares.slice(0, -1) } : undefined;
    return pbftForgeries.contradict?.(message, received);
  },
};

/** Counts the timer's starts and the calls of `enterView` in the state, because a row's check can't see either. */
function fixtureContext(state: Replica & { timerStarts?: number; viewEntries?: number }, context: Context): Context {
  const setTimer: Context['setTimer'] = (name, afterMs) => {
    if (name !== VIEW_TIMER) return context.setTimer(name, afterMs);
    state.timerStarts = (state.timerStarts ?? 0) + 1;
  };
  const ctx = viewChangeContext(state, withOverrides(context, { setTimer }));
  const enter = ctx.enterView.bind(ctx);
  const enterView: typeof enter = (newView) => {
    state.viewEntries = (state.viewEntries ?? 0) + 1;
    enter(newView);
  };
  return Object.assign(ctx, { enterView });
}

export const viewChangeFactory: NodeFactory = defineFactory<ViewChangeParts>({
  tasks: { viewChange: 'view-change' },
  partsWith: (part) => ['pbft', part],
  // These share the collected VIEW-CHANGE messages.
  together: [['onTimeout', 'onViewChange', 'onNewView']],
  returnRules: {
    viewChange: {
      declaredSynchronous: ['makeViewChange', 'isValidViewChange', 'isValidNewView'],
      resultIgnored: ['onTimeout', 'onViewChange', 'onNewView'],
    },
  },
  isNodeTimer: (name, node) => name === VIEW_TIMER || isClientTimer(name, node),
  programOf: (parts) => assembleViewChange(parts),
  benchOf: (module, parts) =>
    fixtureProgram<Replica>(module, parts, {
      fresh: (_id, peers) => freshReplica(peers.length + 1),
      durable: [],
      contextOf: fixtureContext,
      isMessage: isViewChangeOrNewView,
    }),
  shell: { lies: viewChangeForgeries, isSigned: true },
  view: {
    ...pbftView,
    whereIs: (_request, servers) =>
      servers.flatMap(({ id, state }) => ('status' in state ? `${id} is ${describeView(state)}` : [])).join('; '),
    liveness: viewChangeRules.progress,
  },
  byHand: () => ({
    ...pbftPlayConfig,
    serversMin: 4,
    checkers: viewChangeInvariants,
    findObstacle: findLostPbftQuorum,
  }),
});
