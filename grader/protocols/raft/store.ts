import type { KvOperation, KvReply, KvRequest } from '../../harness/node/kv.ts';
import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import type { Answer } from './messages.ts';
import type { ClientPart, ClientState, ProposalOutcome } from './parts.ts';
import type { RaftState } from './state.ts';

/**
 * Distinguishes a command's raw outcome, which task 10's `toReply` must still convert, from a finished client reply.
 */
export function isProposalOutcome(response: unknown): response is ProposalOutcome {
  return typeof response === 'object' && response !== null && 'ok' in response;
}

/**
 * Adds client nodes to a server program. Clients are ordinary nodes, so they are traced, replayed and explored like
 * servers.
 */
export function withClients(servers: NodeProgram<RaftState>, client: ClientPart): NodeProgram<object> {
  return {
    fresh: (id, peers) => (isClient(id) ? freshClient() : servers.fresh(id, peers)),
    durable: servers.durable,
    digest: (state) => ('log' in state ? servers.digest?.(state as RaftState) : undefined),
    step: (state, event, context) =>
      isClient(context.id)
        ? clientStep(state as ClientState, event, context, client)
        : servers.step(state as RaftState, event, context),
    afterStep: (state, before, context) =>
      isClient(context.id) ? undefined : servers.afterStep?.(state as RaftState, before as RaftState, context),
  };
}

function freshClient(): ClientState {
  return { seq: 0, leaderId: null, own: {} };
}

function clientStep(state: ClientState, event: NodeEvent, context: Context, client: ClientPart): unknown {
  switch (event.kind) {
    case 'client':
      return client.perform(state, event.message as KvOperation, context);
    case 'reply':
      return client.onReply?.(state, event as unknown as Answer<KvRequest, KvReply>, context);
    case 'timer':
      return client.onTimer?.(state, event.name, context);
    default:
      return undefined;
  }
}
