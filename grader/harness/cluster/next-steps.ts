import { canonicalText } from '../kernel/plain.ts';
import { isClient, type Message, type Milliseconds, type NodeId } from '../node/node.ts';
import type { Fleet } from './fleet.ts';
import type { Choice, MessageRef, Schedule, ScheduleStep } from './schedule.ts';
import type { PendingEvent, Envelope } from './fleet-environment.ts';

/** A step that could come next in a run that is driven one step at a time, as in `grade play`. */
export interface NextStep {
  readonly step: ScheduleStep;
  /** The node that it affects. */
  readonly node: NodeId;
  /** The message that it would deliver or drop. */
  readonly envelope?: Envelope;
}

/** Returns the client requests available after `requestCount` earlier ones. */
export type RequestsAfter = (requestCount: number) => readonly unknown[];

/**
 * Returns a conflicting message that `from` could send, given the messages it has received. Undefined if there is none
 * or `from` is a correct server.
 */
export type ForgeConflictingMessage = (
  from: NodeId,
  message: Message,
  received: readonly Message[],
) => Message | undefined;

/** A pending event, the time at which it was planned (`since`), and the time at which it is due. */
export interface PlannedEvent {
  readonly pending: PendingEvent;
  readonly since: Milliseconds;
  readonly at: Milliseconds;
}

/** The current state of a stepwise run. */
export interface RunSnapshot {
  /** The run's nodes. */
  readonly fleet: Fleet;
  readonly now: Milliseconds;
  readonly takenSteps: Schedule;
  /** Deliverable messages, including those already delivered once. */
  readonly envelopes: readonly Envelope[];
  /** Pending events that still apply. */
  readonly planned: readonly PlannedEvent[];
  readonly isCut: (a: NodeId, b: NodeId) => boolean;
  readonly requests: RequestsAfter;
  readonly contradict: ForgeConflictingMessage;
  readonly neverCrashes: boolean;
}

/**
 * Lists the ordinary next steps: deliveries, forged messages, RPC timeouts (`give-up`), write completions, timers,
 * client requests (`ask`), immediate crashes, cancelling a scheduled crash (`disarm`) and recovery.
 */
export function nextSteps(snapshot: RunSnapshot): readonly NextStep[] {
  const { fleet, takenSteps, envelopes, planned, isCut, neverCrashes } = snapshot;
  const requests = snapshot.requests(takenSteps.filter(({ choice }) => choice.do === 'ask').length);
  const timeOf = (node: NodeId, timer: string): Milliseconds | undefined =>
    planned.find(({ pending }) => pending.kind === 'timer' && pending.node.id === node && pending.name === timer)?.at;
  const hasArrived = deliveredPredicate(takenSteps);
  const createStep = stepFactory(snapshot);
  return [
    ...envelopes
      .filter((envelope) => !hasArrived(envelope))
      .map((envelope) => ({ step: createStep({ do: 'deliver', ...envelope.name }), node: envelope.to, envelope })),
    ...possibleForgeries(snapshot).map((forgery) => ({ step: createStep(forgery), node: forgery.to })),
    ...planned.flatMap(({ pending, at }) =>
      pending.kind === 'give-up'
        ? [{ step: createStep({ do: 'give-up', ...pending.name }, at), node: pending.node.id }]
        : [],
    ),
    ...[...fleet.nodes.values()].flatMap(({ id: node, isUp, isWriting, timers, effectsUntilCrash }) => {
      const canAsk = isUp && (isClient(node) ? fleet.isFree(node) : fleet.nodes.size === fleet.servers.length);
      const steps = [
        ...(isWriting ? [createStep({ do: 'written', node })] : []),
        ...[...timers.keys()].map((timer) => createStep({ do: 'fire', node, timer }, timeOf(node, timer))),
        ...(canAsk ? requests.map((message) => createStep({ do: 'ask', node, message })) : []),
        ...(isClient(node) || (isUp && neverCrashes) ? [] : [createStep({ do: isUp ? 'crash' : 'restart', node })]),
        ...(effectsUntilCrash < Infinity ? [createStep({ do: 'disarm', node })] : []),
        ...(fleet.servers.some((other) => isCut(node, other)) ? [createStep({ do: 'heal', node })] : []),
      ];
      return steps.map((step) => ({ step, node }));
    }),
  ];
}

/**
 * Lists the conflicting messages that Byzantine servers could send to the original recipients. Each can be injected
 * once.
 */
function possibleForgeries({
  envelopes,
  takenSteps,
  contradict,
}: RunSnapshot): readonly Extract<Choice, { do: 'inject' }>[] {
  const messages = envelopes.filter(({ reply }) => !reply);
  const all = messages.flatMap(({ from, to, message }) => {
    const forged = contradict(
      from,
      message,
      messages.filter((one) => one.to === from).map((one) => one.message),
    );
    return forged ? [{ do: 'inject', from, to, message: forged } as const] : [];
  });
  const known = new Set(takenSteps.flatMap(({ choice }) => (choice.do === 'inject' ? [canonicalText(choice)] : [])));
  return all.filter((forgery) => {
    const text = canonicalText(forgery);
    const isNew = !known.has(text);
    known.add(text);
    return isNew;
  });
}

/** Lists the other possible steps: partitions, mid-step crashes, message loss and duplication. */
export function possibleFaults(snapshot: RunSnapshot): readonly NextStep[] {
  const { fleet, takenSteps, envelopes, isCut, neverCrashes } = snapshot;
  const hasArrived = deliveredPredicate(takenSteps);
  const createStep = stepFactory(snapshot);
  return [
    ...fleet.servers.flatMap((node) => {
      const { isUp, effectsUntilCrash } = fleet.node(node);
      const canCrash = isUp && effectsUntilCrash === Infinity && !neverCrashes;
      const connectedServers = fleet.servers.filter((from) => from !== node && !isCut(node, from));
      const steps = [
        ...(connectedServers.length > 1 ? [createStep({ do: 'cut', node })] : []),
        ...connectedServers.map((from) => createStep({ do: 'cut', node, from })),
        ...(canCrash ? [1, 2, 3].map((afterEffects) => createStep({ do: 'crash', node, afterEffects })) : []),
      ];
      return steps.map((step) => ({ step, node }));
    }),
    ...envelopes
      .filter((envelope) => !hasArrived(envelope))
      .map((envelope) => ({ step: createStep({ do: 'lose', ...envelope.name }), node: envelope.to, envelope })),
    // Client requests are delivered at most once, so only messages from servers can be duplicated.
    ...envelopes
      .filter((envelope) => hasArrived(envelope) && !isClient(envelope.from))
      .map((envelope) => ({ step: createStep({ do: 'deliver', ...envelope.name }), node: envelope.to, envelope })),
  ];
}

/** Returns a function that creates the next step, timed after the current one and no earlier than `notBefore`. */
function stepFactory({ fleet, now }: RunSnapshot): (choice: Choice, notBefore?: Milliseconds) => ScheduleStep {
  return (choice, notBefore = 0) => ({ id: fleet.nextStep, at: Math.max(now + 1, notBefore), choice });
}

function deliveredPredicate(takenSteps: Schedule): (envelope: Envelope) => boolean {
  const arrived = new Set(takenSteps.flatMap(({ choice }) => (choice.do === 'deliver' ? [messageKey(choice)] : [])));
  return ({ name }) => arrived.has(messageKey(name));
}

export function messageKey({ cause, to, nth }: MessageRef): string {
  return `${cause} ${to} ${nth}`;
}
