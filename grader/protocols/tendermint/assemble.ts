import { andThen } from '../../harness/node/eventually.ts';
import type { Context, NodeEvent, NodeId, NodeProgram } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { digest, simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { senderOfEvent, sendRepliesAsMessages } from '../../harness/node/context-overrides.ts';
import {
  answerGossipRequest,
  requestMissedMessages,
  gossipTimer,
  isPastLastHeight,
  isValidator,
  isGossipRequest,
  messagesIn,
  storeIfNew,
} from './gossip.ts';
import { isTendermintMessage, type TendermintMessage } from './messages.ts';
import type { TendermintContext, TendermintPart, TendermintParts } from './parts.ts';
import { proposerOf, parseTimerName, timerNameOf } from './accessors.ts';
import { freshValidator, tendermintDurableFields, type ValidatorState } from './state.ts';

/** Builds a validator's node program, dispatching events to task 20's handlers. */
export function assembleTendermint({ tendermint }: TendermintParts): NodeProgram<object> {
  return {
    fresh: (id, peers) => freshValidator(validatorsOf(id, peers)),
    durable: tendermintDurableFields,
    step: (nodeState, event, context) => {
      const state = nodeState as ValidatorState;
      sendRepliesAsMessages(context, senderOfEvent(event), isTendermintMessage);
      return step(state, event, tendermintContext(state, context), tendermint);
    },
    afterStep: (nodeState, _before, context) => {
      const state = nodeState as ValidatorState;
      if (state.later.length === 0) return undefined;
      sendRepliesAsMessages(context, undefined, isTendermintMessage);
      return deliverBuffered(state, tendermintContext(state, context), tendermint);
    },
  };
}

export function validatorsOf(id: NodeId, peers: readonly NodeId[]): readonly NodeId[] {
  return [id, ...peers].sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
}

/** The paper's `valid(v)` predicate. Only faulty validators propose invalid values. */
export function isValidValue(value: Plain): boolean {
  return typeof value === 'string' && !value.startsWith('invalid');
}

/** Extends `context` in place with signing and the Tendermint operations. */
export function tendermintContext(state: ValidatorState, context: Context): TendermintContext {
  const { powers } = state.config;
  return Object.assign(context, simulatedSigner(context.id), {
    digest: (value: unknown): string => digest(value),
    proposer: (height: number, round: number): NodeId =>
      proposerOf(height, round, validatorsOf(context.id, context.peers)),
    getValue: (): Plain => `block ${state.height} of ${context.id}, round ${state.round}`,
    isValid: isValidValue,
    idOf: (value: Plain): string => digest(value),
    power: (node: NodeId): number => powers[node] ?? 0,
    totalPower: Object.values(powers).reduce((sum, power) => sum + power, 0),
    broadcast: (message: Signed<TendermintMessage>): void => {
      if (message.height > state.config.lastHeight) return;
      storeIfNew(state, message);
      for (const peer of context.peers) context.send(peer, message);
    },
    schedule: (timeout: Parameters<TendermintContext['schedule']>[0], afterMs: number): void => {
      if (timeout.height <= state.config.lastHeight) context.setTimer(timerNameOf(timeout), afterMs);
    },
    commit: (value: Plain): void => {
      state.decisions[state.height] = value;
      context.decide({ height: state.height, value, id: digest(value) });
    },
  });
}

function step(state: ValidatorState, event: NodeEvent, ctx: TendermintContext, handlers: TendermintPart): unknown {
  switch (event.kind) {
    case 'start':
      requestMissedMessages(state, ctx);
      return isPastLastHeight(state) ? undefined : handlers.onStart(state, ctx);
    case 'message':
      if (isGossipRequest(event.message)) return answerGossipRequest(state, event.message);
      // Discard the handler's result so that it isn't sent as an RPC reply.
      return isTendermintMessage(event.message)
        ? andThen(receive(state, event.message, ctx, handlers), () => undefined)
        : undefined;
    case 'reply':
      return receiveAll(state, messagesIn(event.reply), ctx, handlers);
    case 'timer': {
      if (event.name === gossipTimer) return requestMissedMessages(state, ctx);
      const timeout = parseTimerName(event.name);
      return timeout && !isPastLastHeight(state) ? handlers.onTimeout(state, timeout, ctx) : undefined;
    }
    default:
      return undefined;
  }
}

function receiveAll(
  state: ValidatorState,
  [first, ...rest]: readonly Signed<TendermintMessage>[],
  ctx: TendermintContext,
  handlers: TendermintPart,
): unknown {
  return first && andThen(receive(state, first, ctx, handlers), () => receiveAll(state, rest, ctx, handlers));
}

/** Verifies a message, then handles it if it is for the current height or buffers it if it is for a later one. */
function receive(
  state: ValidatorState,
  message: Signed<TendermintMessage>,
  ctx: TendermintContext,
  handlers: TendermintPart,
): unknown {
  if (
    !isValidator(state, message.signer) ||
    !ctx.verify(message) ||
    !storeIfNew(state, message) ||
    isPastLastHeight(state)
  )
    return undefined;
  if (message.height > state.height) state.later.push(message);
  return message.height === state.height ? handle(state, message, ctx, handlers) : undefined;
}

/** Handles the buffered messages for the current height. */
function deliverBuffered(state: ValidatorState, ctx: TendermintContext, handlers: TendermintPart): unknown {
  const next = state.later.findIndex(({ height }) => height === state.height);
  const [message] = next < 0 || isPastLastHeight(state) ? [] : state.later.splice(next, 1);
  return message && andThen(handle(state, message, ctx, handlers), () => deliverBuffered(state, ctx, handlers));
}

function handle(
  state: ValidatorState,
  message: Signed<TendermintMessage>,
  ctx: TendermintContext,
  handlers: TendermintPart,
): unknown {
  switch (message.type) {
    case 'proposal':
      return handlers.onProposal(state, message, ctx);
    case 'prevote':
      return handlers.onPrevote(state, message, ctx);
    case 'precommit':
      return handlers.onPrecommit(state, message, ctx);
  }
}
