import type { KvOperation, KvReply, KvRequest } from '../../harness/node/kv.ts';
import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import type { Answer } from './messages.ts';
import type { ClientPart, ClientState, ProposalOutcome } from './parts.ts';
import type { RaftState } from './state.ts';

/** Parts 6 and 7 answer with an outcome; task 10 itself with what the client is to hear. */
export function isOutcome(response: unknown): response is ProposalOutcome {
  return typeof response === 'object' && response !== null && 'ok' in response;
}

/** Clients among the servers: nodes of the same kind, with a state and handlers of their own. So they are traced, replayed and explored as servers are. */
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
