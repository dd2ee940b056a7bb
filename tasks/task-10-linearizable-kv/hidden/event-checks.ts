// The events that scenarios wait for, and by which they state their situations.

import type { Scenario } from '#harness/suite';
import type { KvOperation, KvReply, NodeId } from '#tasks/task-10-linearizable-kv';

type Reactions = NonNullable<Scenario['reactions']>;
export type ObservedRun = Parameters<Reactions>[0];
export type Reaction = ReturnType<Reactions> extends Iterable<infer Item> ? Item : never;
export type Situation = NonNullable<Scenario['situations']>[number];
export type Steps = Generator<Reaction, void>;
export type EventTest = (event: ObservedRun['events'][number]) => boolean;

/** Bounds a wait's work, because a correct client may retry forever and without a pause. */
const WAIT_EVENTS_MAX = 4000;

/** Performs the steps, and waits for an event from their start on. If none comes in time, the scenario continues. */
export function* waitFor(
  run: ObservedRun,
  isAwaited: EventTest,
  withinMs: number,
  ...steps: readonly Reaction[]
): Steps {
  let next = run.events.length;
  const end = next + WAIT_EVENTS_MAX;
  const isReached = (): boolean => {
    for (let event = run.events[next]; event; event = run.events[++next]) if (isAwaited(event)) return true;
    return next >= end;
  };
  yield* steps;
  yield { do: 'await', isReached, withinMs };
}

/** Whether a request carries the operation. Every request matches `undefined`. */
function carries(request: unknown, operation: KvOperation | undefined): boolean {
  return Object.entries(operation ?? {}).every(([name, value]) => (request as Record<string, unknown>)[name] === value);
}

export const begins =
  (client: NodeId, operation?: KvOperation): EventTest =>
  (event) =>
    event.kind === 'step' &&
    event.node === client &&
    event.event.kind === 'client' &&
    carries(event.event.message, operation);

/** The client ends an operation, with any outcome. */
export const finishes =
  (client: NodeId): EventTest =>
  (event) =>
    event.kind === 'leave' && event.node === client && event.departure.kind === 'answer';

export const sends =
  (from: NodeId): EventTest =>
  (event) =>
    event.kind === 'leave' && event.node === from && event.departure.kind === 'send';

export const receives =
  (server: NodeId, from: NodeId, operation?: KvOperation): EventTest =>
  (event) =>
    event.kind === 'step' &&
    event.node === server &&
    event.event.kind === 'message' &&
    event.event.from === from &&
    carries(event.event.message, operation);

export const receivesReply =
  (node: NodeId): EventTest =>
  (event) =>
    event.kind === 'step' && event.node === node && event.event.kind === 'reply';

export const replyTo =
  (client: NodeId): EventTest =>
  (event) =>
    event.kind === 'leave' && event.departure.kind === 'reply' && event.departure.to === client;

/** A server tells the client that its operation has succeeded. */
export const successFor =
  (client: NodeId, operation?: KvOperation): EventTest =>
  (event) => {
    if (event.kind !== 'leave' || event.departure.kind !== 'reply') return false;
    const { to, request, reply } = event.departure;
    return (
      to === client && carries(request, operation) && (reply as KvReply | undefined)?.type === `${request.type}_ok`
    );
  };

/** The server's log changes, and then ends with a command that sets a key to 1. */
export const appendsUpdate =
  (server: NodeId): EventTest =>
  (event) =>
    event.kind === 'step' &&
    event.node === server &&
    event.changed.includes('log') &&
    (event.after['log'] as readonly { command?: { value?: unknown } }[]).at(-1)?.command?.value === 1;

export const becomes =
  (server: NodeId, role: 'leader' | 'follower'): EventTest =>
  (event) =>
    event.kind === 'step' && event.node === server && event.changed.includes('role') && event.after['role'] === role;

export const commits =
  (server: NodeId): EventTest =>
  (event) =>
    event.kind === 'step' && event.node === server && event.changed.includes('commitIndex');

export const crashes =
  (server: NodeId): EventTest =>
  (event) =>
    event.kind === 'crash' && event.node === server;

/** The network drops or holds back a message to the node. */
export const undelivered =
  (to: NodeId): EventTest =>
  (event) =>
    event.kind === 'network' && event.what !== 'doubled' && event.to === to;
