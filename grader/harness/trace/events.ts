import type { Adversaries } from '../node/behaviour.ts';
import type { Message, Milliseconds, NodeEvent, NodeId, RequestId } from '../node/node.ts';

/** A node's state as a frozen copy; unchanged parts are shared from one step to the next. */
export type StateCopy = Readonly<Record<string, unknown>>;

/** One-way connection between two servers. */
export type Link = readonly [from: NodeId, to: NodeId];

/** An effect at the moment a node emits it. `reply` responds to another node, and `answer` to a `client` event. */
export type EmittedEffect =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: Message; readonly id: RequestId }
  | {
      readonly kind: 'reply';
      readonly to: NodeId;
      readonly request: Message;
      readonly reply: unknown;
      readonly id: RequestId;
    }
  | { readonly kind: 'answer'; readonly request: unknown; readonly reply: unknown; readonly id: RequestId }
  | { readonly kind: 'persist' }
  | { readonly kind: 'apply'; readonly index: number; readonly entry: unknown; readonly result: unknown }
  | { readonly kind: 'decide'; readonly value: unknown };

/** One event of a run. Checkers, diagrams and verdicts are derived from these alone. */
export type TraceEvent =
  /** The run began with these servers, in these states. */
  | {
      readonly kind: 'begin';
      readonly at: Milliseconds;
      readonly states: Readonly<Record<NodeId, StateCopy>>;
      readonly disks: Readonly<Record<NodeId, StateCopy>>;
      /** The Byzantine nodes and their behaviours. Absent if all nodes are correct. */
      readonly adversaries?: Adversaries;
      /**
       * Set if the trace is the tail of a longer run: the count of numbered events omitted, and the nodes that are
       * crashed or paused.
       */
      readonly after?: { readonly events: number; readonly stopped: Readonly<Record<NodeId, 'crash' | 'pause'>> };
    }
  /** A node handled an event. `changed` names the state's fields that it changed. */
  | {
      readonly kind: 'step';
      readonly at: Milliseconds;
      readonly node: NodeId;
      readonly event: NodeEvent;
      readonly before: StateCopy;
      readonly after: StateCopy;
      readonly changed: readonly string[];
      /** A fingerprint of the replicated state, if the protocol defines one. */
      readonly digest?: string;
      readonly output: readonly string[];
      /** How many effects of earlier steps were still waiting for a write, if any. It is not hashed. */
      readonly effectsAhead?: number;
    }
  /** A node emitted the effect in `departure`. For a persist, the write began. */
  | { readonly kind: 'leave'; readonly at: Milliseconds; readonly node: NodeId; readonly departure: EmittedEffect }
  /** A write reached the disk, which now holds `disk`. */
  | { readonly kind: 'written'; readonly at: Milliseconds; readonly node: NodeId; readonly disk: StateCopy }
  /** The network dropped, duplicated or held back a message or reply. */
  | {
      readonly kind: 'network';
      readonly at: Milliseconds;
      readonly what: 'lost' | 'cut' | 'doubled' | 'held';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: string;
    }
  /** A node crashed, losing its memory and `unsent` effects that it had not yet emitted. */
  | {
      readonly kind: 'crash';
      readonly at: Milliseconds;
      readonly node: NodeId;
      readonly unsent: number;
      readonly disk: StateCopy;
    }
  | { readonly kind: 'restart'; readonly at: Milliseconds; readonly node: NodeId; readonly state: StateCopy }
  | { readonly kind: 'pause' | 'resume'; readonly at: Milliseconds; readonly node: NodeId }
  /** Connectivity changed. `cut` and `up` list all links by their new status. */
  | { readonly kind: 'links'; readonly at: Milliseconds; readonly cut: readonly Link[]; readonly up: readonly Link[] }
  | { readonly kind: 'note'; readonly at: Milliseconds; readonly text: string };

/** Whether the event stops or starts a node, or changes the links. */
export function isFaultEvent({ kind }: TraceEvent): boolean {
  return kind === 'crash' || kind === 'restart' || kind === 'pause' || kind === 'resume' || kind === 'links';
}

/**
 * Whether reports count and number this event: crashes, restarts, and steps other than starts and write completions.
 */
export function isNumberedEvent(event: TraceEvent): boolean {
  return event.kind === 'step' ? isNumberedNodeEvent(event.event) : event.kind === 'crash' || event.kind === 'restart';
}

export function isNumberedNodeEvent({ kind }: NodeEvent): boolean {
  return kind !== 'start' && kind !== 'durable';
}

const KEY_LENGTH_MAX = 120;

/** Identifies an event without its payload, so that corresponding events of two similar runs have equal keys. */
export function eventKeyOf(event: NodeEvent): string {
  const parts: string[] = [event.kind];
  if (event.kind === 'message') parts.push(event.from, event.message.type);
  if (event.kind === 'reply') parts.push(event.from, event.request.type);
  if (event.kind === 'timer') parts.push(event.name);
  return parts.join('/').slice(0, KEY_LENGTH_MAX);
}
