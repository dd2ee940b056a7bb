import { inlineValue } from '../../harness/protocol/value-text.ts';
import { andThen } from '../../harness/node/eventually.ts';
import { isClient, type Context, type Message, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import type { SigningContext } from '../../harness/node/signing.ts';
import { withOverrides, senderOfEvent, sendRepliesAsMessages } from '../../harness/node/context-overrides.ts';
import { assemblePbft, pbftContext } from '../pbft/assemble.ts';
import { isBallot, isPbftMessage } from '../pbft/messages.ts';
import { countCheckpointVote, isStable } from './checkpoints.ts';
import { isCheckpointVote, isNewView, isViewChange, isViewChangeOrNewView } from './messages.ts';
import { enterView, proceed, receiveBallot, receiveRequest, sendToPeers } from './normal-operation.ts';
import type { ViewChangeContext, ViewChangePart, ViewChangeParts } from './parts.ts';
import { freshReplica, type Replica } from './state.ts';

export const VIEW_TIMER = 'view';

/** Builds replicas with checkpoints and view changes. Task 17's clients send each request to all of them. */
export function assembleViewChange(parts: ViewChangeParts): NodeProgram<object> {
  const client = assemblePbft(parts);
  return {
    fresh: (id, peers) => (isClient(id) ? client.fresh(id, peers) : freshReplica(peers.length + 1)),
    durable: [],
    step: (state, event, context) => {
      if (!isClient(context.id)) {
        sendRepliesAsMessages(context, senderOfEvent(event), isViewChangeOrNewView);
        const ctx = viewChangeContext(state as Replica, context);
        // Discard the handler's result so that it isn't sent as an RPC reply.
        return andThen(stepReplica(state as Replica, event, ctx, parts.viewChange), () => undefined);
      }
      const send: Context['send'] = (_primary, request) => sendToPeers(request, context);
      return client.step(state, event, event.kind === 'client' ? withOverrides(context, { send }) : context);
    },
  };
}

export function viewChangeContext(state: Replica, context: Context): ViewChangeContext {
  const viewBefore = state.view;
  const ctx: ViewChangeContext = Object.assign(pbftContext(state, context), {
    isStable: (checkpoint) => isStable(state, checkpoint, ctx),
    broadcast: (message) => {
      if (!isViewChangeOrNewView(message))
        throw new TypeError(
          `ctx.broadcast needs a signed VIEW-CHANGE or NEW-VIEW with signed contents, but got ${inlineValue(message)}`,
        );
      sendToPeers(message, ctx);
    },
    enterView: (newView) => {
      if (!isNewView(newView))
        throw new TypeError(
          `ctx.enterView needs a signed NEW-VIEW with signed contents, but got ${inlineValue(newView)}`,
        );
      // This replica sent no VIEW-CHANGE, so the others may lack the quorum that starts their timers. If a faulty primary
      // withheld its NEW-VIEW from them, they would wait for ever.
      if (viewBefore < newView.view && newView.signer !== ctx.id) sendToPeers(newView, ctx);
      enterView(state, newView, ctx);
    },
    startTimer: () => {
      if (state.timerMs !== null) return;
      state.timerMs = state.timeoutMs;
      ctx.setTimer(VIEW_TIMER, state.timerMs);
    },
    stopTimer: () => {
      state.timerMs = null;
      ctx.cancelTimer(VIEW_TIMER);
    },
  } satisfies Omit<ViewChangeContext, keyof SigningContext | 'primaryOf'>);
  return ctx;
}

function stepReplica(state: Replica, event: NodeEvent, ctx: ViewChangeContext, part: ViewChangePart): unknown {
  if (event.kind === 'message') return receive(state, event.message, ctx, part);
  if (event.kind !== 'timer' || event.name !== VIEW_TIMER || state.timerMs === null) return undefined;
  ctx.stopTimer();
  return part.onTimeout(state, ctx);
}

function receive(state: Replica, message: Message, ctx: ViewChangeContext, part: ViewChangePart): void {
  if (isViewChange(message)) return part.onViewChange(state, message, ctx);
  if (isNewView(message)) return part.onNewView(state, message, ctx);
  if (isBallot(message)) receiveBallot(state, message, ctx);
  else if (isCheckpointVote(message)) countCheckpointVote(state, message, ctx);
  else if (isPbftMessage(message) && message.type === 'request') receiveRequest(state, message, ctx);
  proceed(state, ctx);
}
