import { andThen } from '../../harness/node/eventually.ts';
import { isClient, type Context, type NodeEvent, type NodeId, type NodeProgram } from '../../harness/node/node.ts';
import { copyOf, type Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { digest, simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { senderOfEvent, sendRepliesAsMessages } from '../../harness/node/context-overrides.ts';
import { applyMachineOp } from './machine.ts';
import { isPbftMessage, type Invoke, type Invoked, type PbftMessage, type PbftReply } from './messages.ts';
import type { PbftContext, PbftPart, PbftParts } from './parts.ts';
import { freshPbftClient, freshReplica, type PbftClientState, type PbftState } from './state.ts';

/** Interval at which a client resends an unanswered request to all replicas. */
const RETRY_MS = 400;

/**
 * Builds the node program for replicas (S1, S2, ...) and clients (C1, C2, ...), dispatching events to task 17's
 * handlers. Section numbers in this file refer to Castro & Liskov 1999.
 */
export function assemblePbft({ pbft }: PbftParts): NodeProgram<object> {
  return {
    fresh: freshPbft,
    // PBFT nodes never restart here: the paper's replicas keep their logs (§2), and other tasks cover persistence.
    durable: [],
    step: (state, event, context) => {
      if (!isClient(context.id)) sendRepliesAsMessages(context, senderOfEvent(event), isPbftMessage);
      const ctx = pbftContext(state, context);
      return isClient(context.id)
        ? clientStep(state as PbftClientState, event, ctx, pbft)
        : replicaStep(state as PbftState, event, ctx, pbft);
    },
  };
}

export function isClientTimer(name: string, node: NodeId): boolean {
  return name === 'retry' && isClient(node);
}

function freshPbft(id: NodeId, peers: readonly NodeId[]): PbftState | PbftClientState {
  return isClient(id) ? freshPbftClient(peers.length) : freshReplica(peers.length + 1);
}

/** Extends `context` in place with signing, digests and request execution. */
export function pbftContext(state: object, context: Context): PbftContext {
  const n = context.peers.length + (isClient(context.id) ? 0 : 1);
  return Object.assign(context, simulatedSigner(context.id), {
    digest: (value: unknown): string => digest(value),
    primaryOf: (view: number): NodeId => primaryOf(view, n),
    execute: (seq: number, request: Parameters<PbftContext['execute']>[1]): Plain => {
      const result = copyOf(applyMachineOp((state as PbftState).machine, copyOf(request.op)));
      context.apply(seq, request, result);
      return result;
    },
  });
}

/** §4: the primary of view v is replica v mod n, and S1 is replica 0. */
export function primaryOf(view: number, n: number): NodeId {
  return `S${(view % n) + 1}`;
}

function replicaStep(state: PbftState, event: NodeEvent, ctx: PbftContext, handlers: PbftPart): unknown {
  if (event.kind !== 'message' || !isPbftMessage(event.message)) return undefined;
  // Discard the handler's result so that it isn't sent as an RPC reply.
  return andThen(handle(state, event.message, ctx, handlers), () => undefined);
}

function handle(state: PbftState, message: Signed<PbftMessage>, ctx: PbftContext, handlers: PbftPart): unknown {
  switch (message.type) {
    case 'request':
      return handlers.onRequest(state, message, ctx);
    case 'pre-prepare':
      return handlers.onPrePrepare(state, message, ctx);
    case 'prepare':
      return handlers.onPrepare(state, message, ctx);
    case 'commit':
      return handlers.onCommit(state, message, ctx);
    case 'reply':
      return undefined;
  }
}

function clientStep(state: PbftClientState, event: NodeEvent, ctx: PbftContext, handlers: PbftPart): unknown {
  switch (event.kind) {
    case 'client':
      return startRequest(state, event.message as Invoke, ctx);
    case 'timer':
      if (event.name === 'retry' && state.request !== null) sendRequest(ctx.peers, state.request, ctx);
      return undefined;
    case 'message':
      if (state.request === null || !isPbftMessage(event.message) || event.message.type !== 'reply') return undefined;
      return andThen(handlers.onReply(state, event.message as Signed<PbftReply>, ctx), (outcome) =>
        finishRequest(state, outcome, ctx),
      );
    default:
      return undefined;
  }
}

/** §4.1: a client sends its request to the primary first, and to all replicas after a timeout. */
function startRequest(state: PbftClientState, { op }: Invoke, ctx: PbftContext): void {
  state.timestamp++;
  const request = ctx.sign({ type: 'request' as const, op, timestamp: state.timestamp, client: ctx.id });
  Object.assign(state, { request, replies: {}, waiting: ctx.request ?? null });
  sendRequest([ctx.primaryOf(0)], request, ctx);
}

function sendRequest(replicas: readonly NodeId[], request: Signed<PbftMessage>, ctx: PbftContext): void {
  for (const replica of replicas) ctx.send(replica, request);
  ctx.setTimer('retry', RETRY_MS);
}

function finishRequest(
  state: PbftClientState,
  outcome: { readonly result: Plain } | undefined,
  ctx: PbftContext,
): undefined {
  const { waiting } = state;
  if (outcome === undefined || waiting === null) return;
  Object.assign(state, { request: null, waiting: null });
  ctx.cancelTimer('retry');
  ctx.reply({ result: outcome.result } satisfies Invoked, waiting);
}
