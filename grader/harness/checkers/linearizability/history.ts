import type { KvOutcome } from '../../node/kv.ts';
import { isClient, type Milliseconds, type NodeId } from '../../node/node.ts';
import type { Plain } from '../../node/plain.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Operation } from './specification.ts';
import { emissionOf } from '../../trace/typed-events.ts';

/** The start or end of a client operation. Each client has at most one operation pending. */
export type HistoryEvent =
  | { readonly kind: 'invoke'; readonly client: NodeId; readonly call: Plain }
  | { readonly kind: 'return'; readonly client: NodeId; readonly result: Plain }
  /** The operation has not taken effect and never will. */
  | { readonly kind: 'fail'; readonly client: NodeId }
  /** The outcome is unknown. */
  | { readonly kind: 'lose'; readonly client: NodeId };

/** Converts a trace event, or returns undefined if it neither starts nor ends a client operation. */
export function toHistoryEvent(event: TraceEvent): HistoryEvent | undefined {
  if (!('node' in event) || !isClient(event.node)) return undefined;
  const client = event.node;
  if (event.kind === 'step' && event.event.kind === 'client')
    return { kind: 'invoke', client, call: event.event.message as Plain };
  if (event.kind === 'crash') return { kind: 'lose', client };
  const effect = emissionOf(event)?.effect;
  return effect?.kind === 'answer' ? toCompletion(client, effect.reply) : undefined;
}

/** Converts a client's response. A response that is neither `ok` nor `fail` counts as an unknown outcome. */
export function toCompletion(client: NodeId, response: unknown): HistoryEvent {
  const outcome = response as KvOutcome | null | undefined;
  if (outcome?.type === 'ok') return { kind: 'return', client, result: outcome.result as unknown as Plain };
  return { kind: outcome?.type === 'fail' ? 'fail' : 'lose', client };
}

/** An operation with the virtual times at which it was invoked and returned. */
export interface TimedOperation extends Operation {
  readonly invokedMs: Milliseconds;
  readonly returnedMs?: Milliseconds;
}

/** An operation that its client reported as having had no effect. */
export interface FailedOperation {
  readonly client: NodeId;
  readonly call: Plain;
}

/** Returns the operations that clients reported as definite failures. They are not part of the history. */
export function failedIn(events: readonly TraceEvent[]): readonly FailedOperation[] {
  const pending = new Map<NodeId, Plain>();
  return events.flatMap((event) => {
    const clientEvent = toHistoryEvent(event);
    if (clientEvent?.kind === 'invoke') pending.set(clientEvent.client, clientEvent.call);
    return clientEvent?.kind === 'fail' ? [{ client: clientEvent.client, call: pending.get(clientEvent.client) }] : [];
  });
}

/** Returns a trace's client operations in invocation order, without definite failures. */
export function operationsIn(events: readonly TraceEvent[]): readonly TimedOperation[] {
  const pending = new Map<NodeId, number>();
  const operations: (TimedOperation | undefined)[] = [];
  for (const [at, event] of events.entries()) {
    const clientEvent = toHistoryEvent(event);
    if (!clientEvent) continue;
    const { kind, client } = clientEvent;
    if (kind === 'invoke') {
      const id = operations.length;
      pending.set(client, id);
      operations.push({ id, client, call: clientEvent.call, invokedAt: at, invokedMs: event.at });
      continue;
    }
    const id = pending.get(client);
    const operation = id === undefined ? undefined : operations[id];
    pending.delete(client);
    if (!operation) continue;
    if (kind === 'fail') operations[operation.id] = undefined;
    if (kind === 'return')
      operations[operation.id] = { ...operation, returnedAt: at, result: clientEvent.result, returnedMs: event.at };
  }
  return operations.filter((operation) => operation !== undefined);
}
