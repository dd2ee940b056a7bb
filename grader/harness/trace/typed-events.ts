import type { Message, Milliseconds, NodeEvent, NodeId } from '../node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from './events.ts';

/**
 * The types of the data in a protocol's traces. A protocol extends this interface and narrows the members that it uses.
 * Wrap an interface in `Readonly` to use it as a state or a disk.
 *
 * Nothing validates the data at run time, and submitted code can violate these types. So always test a message's
 * `type`. Replies and results stay `unknown`.
 */
export interface ProtocolTypes {
  readonly state: StateCopy;
  /** The persistent part of the state. */
  readonly disk: StateCopy;
  readonly message: Message;
  /** The entry that a node passes to `ctx.apply`. */
  readonly entry: unknown;
  /** The value that a node passes to `ctx.decide`. */
  readonly decision: unknown;
}

/** The member of a union with the given kind, with the types of some fields replaced. */
type Variant<Union, Kind, Fields> = Omit<Extract<Union, { kind: Kind }>, keyof Fields> & Readonly<Fields>;

type ByNode<Value> = Readonly<Record<NodeId, Value>>;

/** The input that a node handles in a step. */
type Input<Types extends ProtocolTypes> =
  | Variant<NodeEvent, 'message', { message: Types['message'] }>
  | Variant<NodeEvent, 'reply', { request: Types['message'] }>
  | Exclude<NodeEvent, { kind: 'message' | 'reply' }>;

export type BeginEvent<Types extends ProtocolTypes = ProtocolTypes> = Variant<
  TraceEvent,
  'begin',
  { states: ByNode<Types['state']>; disks: ByNode<Types['disk']> }
>;
export type StepEvent<Types extends ProtocolTypes = ProtocolTypes> = Variant<
  TraceEvent,
  'step',
  { event: Input<Types>; before: Types['state']; after: Types['state'] }
>;
export type WrittenEvent<Types extends ProtocolTypes> = Variant<TraceEvent, 'written', { disk: Types['disk'] }>;
export type CrashEvent<Types extends ProtocolTypes> = Variant<TraceEvent, 'crash', { disk: Types['disk'] }>;
export type RestartEvent<Types extends ProtocolTypes> = Variant<TraceEvent, 'restart', { state: Types['state'] }>;

export type SendEffect<Types extends ProtocolTypes> = Variant<EmittedEffect, 'send', { message: Types['message'] }>;
export type ReplyEffect<Types extends ProtocolTypes> = Variant<EmittedEffect, 'reply', { request: Types['message'] }>;
export type ApplyEffect<Types extends ProtocolTypes> = Variant<EmittedEffect, 'apply', { entry: Types['entry'] }>;
export type DecideEffect<Types extends ProtocolTypes> = Variant<EmittedEffect, 'decide', { value: Types['decision'] }>;
export type ClientReplyEffect = Extract<EmittedEffect, { kind: 'answer' }>;
export type PersistEffect = Extract<EmittedEffect, { kind: 'persist' }>;

/** An `EmittedEffect` with a protocol's types. */
export type TypedEffect<Types extends ProtocolTypes> =
  | SendEffect<Types>
  | ReplyEffect<Types>
  | ApplyEffect<Types>
  | DecideEffect<Types>
  | ClientReplyEffect
  | PersistEffect;

/** How a trace stores an emitted effect. */
interface EffectEvent<Effect> {
  readonly kind: 'leave';
  readonly at: Milliseconds;
  readonly node: NodeId;
  readonly departure: Effect;
}

/** A `TraceEvent` with a protocol's types. */
export type TypedEvent<Types extends ProtocolTypes> =
  | BeginEvent<Types>
  | StepEvent<Types>
  | WrittenEvent<Types>
  | CrashEvent<Types>
  | RestartEvent<Types>
  | EffectEvent<TypedEffect<Types>>
  | Exclude<TraceEvent, { kind: 'begin' | 'step' | 'written' | 'crash' | 'restart' | 'leave' }>;

/** An effect, with the node that emitted it and the time. */
export interface Emission<Effect = EmittedEffect> {
  readonly node: NodeId;
  readonly at: Milliseconds;
  readonly effect: Effect;
}

/** Returns the emission that an event records, or undefined for any other event. */
export function emissionOf<Effect>(
  event: EffectEvent<Effect> | { readonly kind: Exclude<TraceEvent['kind'], 'leave'> },
): Emission<Effect> | undefined {
  return event.kind === 'leave' ? { node: event.node, at: event.at, effect: event.departure } : undefined;
}

/** Returns the event that records an emission. */
export function emissionEvent({ node, at, effect }: Emission): TraceEvent {
  return { kind: 'leave', at, node, departure: effect };
}

/** Returns the messages sent in a trace, in order. */
export function sendsIn<Types extends ProtocolTypes = ProtocolTypes>(
  events: readonly TraceEvent[],
): readonly Emission<SendEffect<Types>>[] {
  return events
    .map(emissionOf)
    .filter((emission): emission is Emission<SendEffect<Types>> => emission?.effect.kind === 'send');
}
