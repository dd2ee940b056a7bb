import type { Milliseconds, NodeId } from '../node/node.ts';
import { citedRule, type Broken, type Checker, type Rule } from './checker.ts';
import type { TraceEvent } from './events.ts';
import type {
  ApplyEffect,
  BeginEvent,
  ClientReplyEffect,
  CrashEvent,
  DecideEffect,
  PersistEffect,
  ProtocolTypes,
  ReplyEffect,
  RestartEvent,
  SendEffect,
  StepEvent,
  TypedEffect,
  TypedEvent,
  WrittenEvent,
} from './typed-events.ts';

type EventHandler<Memory, Event> = (memory: Memory, event: Event) => Memory | Broken;
type EffectHandler<Memory, Effect> = (
  memory: Memory,
  effect: Effect,
  node: NodeId,
  at: Milliseconds,
) => Memory | Broken;

/** A rule and the handlers that check it. Each handler returns the next memory, or `Broken` to report a violation. */
export interface CheckerDefinition<Types extends ProtocolTypes, Memory> extends Rule {
  /** The memory before the first event. Memories must be immutable plain data. */
  readonly initial: Memory;
  /**
   * Whether the model checker may merge node states that have the same future effects. Defaults to true unless there is
   * an `onStep`. Merging is unsound for a checker that depends on node states or on time.
   */
  readonly allowsStateMerging?: boolean;

  /** The run begins. */
  readonly onBegin?: EventHandler<Memory, BeginEvent<Types>>;
  /** A node handled an input. */
  readonly onStep?: EventHandler<Memory, StepEvent<Types>>;
  /** A write reached the disk. */
  readonly onWritten?: EventHandler<Memory, WrittenEvent<Types>>;
  readonly onCrash?: EventHandler<Memory, CrashEvent<Types>>;
  readonly onRestart?: EventHandler<Memory, RestartEvent<Types>>;

  readonly onSend?: EffectHandler<Memory, SendEffect<Types>>;
  /** A node replied to another node's message. */
  readonly onReply?: EffectHandler<Memory, ReplyEffect<Types>>;
  /** A node replied to a `client` input. */
  readonly onClientReply?: EffectHandler<Memory, ClientReplyEffect>;
  /** A node began a write. */
  readonly onPersist?: EffectHandler<Memory, PersistEffect>;
  readonly onApply?: EffectHandler<Memory, ApplyEffect<Types>>;
  readonly onDecide?: EffectHandler<Memory, DecideEffect<Types>>;
}

/**
 * Builds a checker from typed handlers. An event without a handler leaves the memory unchanged.
 *
 * A report shows the events that the checker needs to find the violation. To also show where a value was stored and
 * lost, name it in the violation's `subjects`. Use the same `ProtocolTypes` here as for `defineFormatter` and
 * `defineView` in `protocol/define.ts`.
 */
export function defineChecker<Types extends ProtocolTypes, Memory>(
  definition: CheckerDefinition<Types, Memory>,
): Checker<Memory> {
  const { about, initial, onBegin, onStep, onWritten, onCrash, onRestart } = definition;
  const { onSend, onReply, onClientReply, onPersist, onApply, onDecide, allowsStateMerging = !onStep } = definition;
  const handlers = [
    ['begin', onBegin],
    ['step', onStep],
    ['written', onWritten],
    ['crash', onCrash],
    ['restart', onRestart],
    ['leave', onSend ?? onReply ?? onClientReply ?? onPersist ?? onApply ?? onDecide],
  ] as const;

  // These two run for every event and in the model checker's inner loop, so they allocate nothing.
  function onEffect(memory: Memory, effect: TypedEffect<Types>, node: NodeId, at: Milliseconds): Memory | Broken {
    switch (effect.kind) {
      case 'send':
        return onSend ? onSend(memory, effect, node, at) : memory;
      case 'reply':
        return onReply ? onReply(memory, effect, node, at) : memory;
      case 'answer':
        return onClientReply ? onClientReply(memory, effect, node, at) : memory;
      case 'persist':
        return onPersist ? onPersist(memory, effect, node, at) : memory;
      case 'apply':
        return onApply ? onApply(memory, effect, node, at) : memory;
      case 'decide':
        return onDecide ? onDecide(memory, effect, node, at) : memory;
    }
  }

  function step(memory: Memory, untyped: TraceEvent): Memory | Broken {
    const event = untyped as TypedEvent<Types>;
    switch (event.kind) {
      case 'step':
        return onStep ? onStep(memory, event) : memory;
      case 'leave':
        return onEffect(memory, event.departure, event.node, event.at);
      case 'written':
        return onWritten ? onWritten(memory, event) : memory;
      case 'crash':
        return onCrash ? onCrash(memory, event) : memory;
      case 'restart':
        return onRestart ? onRestart(memory, event) : memory;
      case 'begin':
        return onBegin ? onBegin(memory, event) : memory;
      default:
        return memory;
    }
  }

  return {
    ...citedRule(definition),
    ...(about && { about }),
    ...(allowsStateMerging && { ofEffects: true }),
    hears: handlers.flatMap(([kind, handler]) => (handler ? [kind] : [])),
    start: initial,
    step,
  };
}
