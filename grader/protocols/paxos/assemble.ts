import { andThen, type Eventually } from '../../harness/node/eventually.ts';
import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import type {
  Accept,
  Accepted,
  Nack,
  PaxosMessage,
  PaxosReply,
  Prepare,
  PromiseReply,
  Propose,
  ProposeReply,
} from './messages.ts';
import type { From, PaxosContext, PaxosParts } from './parts.ts';
import {
  freshAcceptor,
  freshProposer,
  paxosDurableFields,
  type AcceptorState,
  type Ballot,
  type Promised,
  type ProposerState,
} from './state.ts';

/**
 * Builds a Paxos node that dispatches events to the modules of tasks 11 and 12 (`parts`). C1, C2, ... are proposers;
 * the other nodes are acceptors.
 */
export function assemblePaxos(parts: PaxosParts): NodeProgram<object> {
  return {
    fresh: (id) => (isClient(id) ? freshProposer() : freshAcceptor()),
    durable: paxosDurableFields,
    step: (state, event, context) => {
      const ctx = paxosContext(context, parts);
      return isClient(context.id)
        ? proposerStep(state as ProposerState, event, ctx, parts)
        : acceptorStep(state as AcceptorState, event, ctx, parts);
    },
    afterStep: (state, _before, context) => {
      if (isClient(context.id)) replyIfChosen(state as ProposerState, context);
    },
  };
}

/** Extends `context` in place with ballot comparison. */
export function paxosContext(context: Context, { prepare }: PaxosParts): PaxosContext {
  return Object.assign(context, { compare: (a: Ballot, b: Ballot) => prepare.compareBallots(a, b) });
}

function acceptorStep(
  state: AcceptorState,
  event: NodeEvent,
  ctx: PaxosContext,
  { prepare, accept }: PaxosParts,
): unknown {
  if (event.kind !== 'message') return undefined;
  const message = event.message as PaxosMessage;
  return message.type === 'prepare' ? prepare.onPrepare(state, message, ctx) : accept.onAccept(state, message, ctx);
}

function proposerStep(state: ProposerState, event: NodeEvent, ctx: PaxosContext, parts: PaxosParts): unknown {
  switch (event.kind) {
    case 'client':
      state.proposal = { v: (event.message as Propose).propose };
      state.request = ctx.request ?? null;
      return startPhase1(state, ctx, parts);
    case 'timer':
      return event.name === 'retry' ? startPhase1(state, ctx, parts) : undefined;
    case 'reply':
      return onReply(state, event as unknown as From<Prepare | Accept, PaxosReply>, ctx, parts);
    default:
      return undefined;
  }
}

/** Starts a ballot, unless the proposer already knows the chosen value or has nothing to propose. */
function startPhase1(state: ProposerState, ctx: PaxosContext, parts: PaxosParts): unknown {
  if (state.chosen !== null || state.proposal === null) return undefined;
  return andThen(parts.prepare.startPrepare(state, ctx) as Eventually<readonly Promised[] | undefined>, (promises) =>
    startPhase2(state, promises, ctx, parts),
  );
}

/** Starts phase 2 if phase 1 has returned a majority's promises. */
function startPhase2(
  state: ProposerState,
  promises: readonly Promised[] | undefined,
  ctx: PaxosContext,
  { accept }: PaxosParts,
): unknown {
  return promises === undefined ? undefined : accept.startAccept(state, promises, ctx);
}

function onReply(
  state: ProposerState,
  answer: From<Prepare | Accept, PaxosReply>,
  ctx: PaxosContext,
  parts: PaxosParts,
): unknown {
  const { prepare, accept } = parts;
  const { from, reply } = answer;
  // The reply comes from submitted code and may be malformed.
  switch ((reply as PaxosReply | null)?.type) {
    case 'promise':
      return andThen(prepare.onPromise(state, answer as From<Prepare, PromiseReply>, ctx), (promises) =>
        startPhase2(state, promises, ctx, parts),
      );
    case 'nack':
      return prepare.onNack(state, answer as From<Prepare | Accept, Nack>, ctx);
    case 'accepted':
      return accept.onAccepted(state, { from, n: (reply as Accepted).n, v: (reply as Accepted).v }, ctx);
    default:
      return undefined;
  }
}

function replyIfChosen(state: ProposerState, context: Context): void {
  const { request, chosen } = state;
  if (request === null || chosen === null) return;
  state.request = null;
  context.reply({ chosen: chosen.v } satisfies ProposeReply, request);
}
