import { buildTimeline } from '../../harness/checkers/linearizability/check.ts';
import type { Operation } from '../../harness/checkers/linearizability/specification.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/** Builds the trace events that a cluster would record for client operations. */
export class ClientTrace {
  readonly events: TraceEvent[] = [];
  readonly #calls = new Map<string, Plain>();

  invoke(client: string, call: Plain, at = 0): this {
    this.#calls.set(client, call);
    return this.#add({
      kind: 'step',
      at,
      node: client,
      event: { kind: 'client', message: call },
      before: {},
      after: {},
      changed: [],
      output: [],
    });
  }

  /**
   * Completes the client's current call with an arbitrary reply. A 'leave' event records an emitted effect
   * (`departure`).
   */
  answer(client: string, reply: unknown, at = 0): this {
    return this.#add({
      kind: 'leave',
      at,
      node: client,
      departure: { kind: 'answer', request: this.#calls.get(client), reply, id: 1 },
    });
  }

  ok(client: string, result: Plain, at = 0): this {
    return this.answer(client, { type: 'ok', result }, at);
  }

  /** Adds a call and its successful return. */
  operation(client: string, call: Plain, result: Plain, at = 0): this {
    return this.invoke(client, call, at).ok(client, result, at + 1);
  }

  #add(event: TraceEvent): this {
    this.events.push(event);
    return this;
  }
}

/**
 * Converts a history to a trace. An operation without a result either stays open or gets an `info` (outcome unknown)
 * reply, immediately or later. Such operations get a client of their own, as do those whose client is still busy.
 */
export function traceOf(operations: readonly Operation[]): readonly TraceEvent[] {
  const trace = new ClientTrace();
  const busy = new Map<string, number>();
  const awaitingInfo: string[] = [];
  for (const { at, isReturn, operation } of buildTimeline(operations)) {
    const { id, client, call, returnedAt, result } = operation;
    const extraClient = `C${id + 1}-${client}`;
    if (isReturn) {
      const usesOriginalClient = busy.get(client) === id;
      trace.ok(usesOriginalClient ? client : extraClient, result, at);
      if (usesOriginalClient) busy.delete(client);
    } else if (returnedAt === undefined) {
      trace.invoke(extraClient, call, at);
      if (id % 3 === 0) trace.answer(extraClient, { type: 'info' }, at);
      if (id % 3 === 1) awaitingInfo.push(extraClient);
    } else {
      trace.invoke(busy.has(client) ? extraClient : client, call, at);
      if (!busy.has(client)) busy.set(client, id);
    }
    const lost = at % 3 === 0 ? awaitingInfo.shift() : undefined;
    if (lost !== undefined) trace.answer(lost, { type: 'info' }, at);
  }
  return trace.events;
}
