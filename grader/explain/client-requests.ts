import { canonicalText, isEqual } from '../harness/kernel/plain.ts';
import type { Mutable } from '../base/utility-types.ts';
import { isKvRequest } from '../harness/node/kv.ts';
import { isClient, type NodeId } from '../harness/node/node.ts';
import type { ClientRequest } from '../harness/protocol/stall.ts';
import { isNumberedEvent, type TraceEvent } from '../harness/trace/events.ts';

/**
 * Lists the requests that servers have handled since their last crash. If a client is `waiting`, these are only the
 * attempts of its last operation. Other messages from clients, such as a proposer's, may need no reply.
 */
export function clientRequestsIn(events: readonly TraceEvent[], waiting: NodeId): readonly ClientRequest[] {
  let requests: Mutable<ClientRequest>[] = [];
  let operation: unknown;
  const attempts = new Set<string>();
  // Indexed by server and content, because a client that retries without a pause sends thousands of requests.
  const unanswered = new Map<string, Mutable<ClientRequest>[]>();
  const add = (request: Mutable<ClientRequest>): void => {
    requests.push(request);
    unanswered.getOrInsert(keyOf(request.server, request.content), []).push(request);
  };
  let number = 0;
  for (const event of events) {
    if (isNumberedEvent(event)) number++;
    if (event.kind === 'crash') requests = requests.filter(({ server }) => server !== event.node);
    if (event.kind === 'step') {
      const { node, at, before, event: trigger } = event;
      const handling = { number, at, server: node, state: before };
      if (trigger.kind === 'message' && isClient(trigger.from) && isKvRequest(trigger.message))
        add({ client: trigger.from, content: trigger.message, ...handling });
      else if (trigger.kind === 'client' && !isClient(node)) add({ content: trigger.message, ...handling });
      else if (trigger.kind === 'client' && node === waiting && !isEqual(trigger.message, operation)) {
        operation = trigger.message;
        attempts.clear();
      }
    } else if (event.kind === 'leave') {
      const { node, departure: effect } = event;
      if (effect.kind === 'send' && node === waiting) attempts.add(canonicalText(effect.message));
      if (effect.kind === 'answer' || (effect.kind === 'reply' && isClient(effect.to)))
        for (const request of unanswered.get(keyOf(node, effect.request))?.splice(0) ?? []) request.answer = effect;
    }
  }
  return isClient(waiting)
    ? requests.filter(({ client, content }) => client === waiting && attempts.has(canonicalText(content)))
    : requests;
}

function keyOf(server: NodeId, content: unknown): string {
  return `${server} ${canonicalText(content)}`;
}
