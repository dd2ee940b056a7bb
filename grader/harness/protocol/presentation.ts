import type { Message, NodeEvent, NodeId } from '../node/node.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { Subject } from '../trace/subject.ts';
import type { BeginEvent } from '../trace/typed-events.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';
import type { ProtocolAdapter } from './adapter.ts';
import type { ObservationInput } from './observations.ts';
import type { StallExplainer } from './stall.ts';

/** An event that gave a node the data of a violation. A story shows it instead of the sender of the marked message. */
export interface NotedEvent {
  readonly event: TraceEvent;
  /** A fact that the event's own sentence leaves out. */
  readonly note: string;
  /** Set if the event is the most likely to be wrong. */
  readonly isSuspect?: true;
}

/** How a protocol's runs are described and explained. */
export interface ProtocolPresentation {
  /** Whether a node state, or a disk's contents, belongs to this protocol. */
  readonly recognizes: (state: StateCopy) => boolean;
  /** Whether no other protocol may interpret this message or a reply to it, whatever its type. */
  readonly ownsMessage?: (message: Message) => boolean;
  readonly adapter: ProtocolAdapter;
  /** Describes the node at which a run is stuck. Without it, reports show the waiting node's last message. */
  readonly explainStall?: StallExplainer;
  /**
   * Returns the values that the violation or stall at the end of `events` is about, if its checker can't name them.
   * Reports show the events that stored and lost them.
   */
  readonly subjectsOf?: (events: readonly TraceEvent[], isStall: boolean) => readonly Subject[];
  /** Selects events to show for the violation with which `events` end, before those that the harness selects. */
  readonly explainViolation?: (events: readonly TraceEvent[]) => readonly (TraceEvent | NotedEvent)[];
  /** Returns the field whose loss in a crash led to the violation with which `events` end. It replaces the checker's fact. */
  readonly findLostField?: (events: readonly TraceEvent[]) => WrongFact | undefined;
  /** Returns a sentence for a run that has more faulty nodes than the protocol tolerates, which says why it may. */
  readonly explainExcessFaults?: (begin: BeginEvent) => string | undefined;
  /** For a whole node: finds the lesson step whose code a failing run used. `events` end at the failure. */
  readonly findLaterCode?: (events: readonly TraceEvent[], failure: RunFailure) => LaterCode | undefined;
  /**
   * Extracts observations: lists of facts about the nodes' behaviour, which diagnosis matches against known mistakes.
   */
  readonly observe?: (input: ObservationInput) => object;
}

/** How a run failed. */
export type RunFailure =
  | { readonly kind: 'violation' | 'stall'; readonly rule: string; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'throw'; readonly node: NodeId; readonly event: NodeEvent | undefined }
  /** `repeated` took the place of the run's last event in a repetition. */
  | { readonly kind: 'divergence'; readonly repeated: TraceEvent | undefined }
  | { readonly kind: 'limit' };

/** A whole node runs all of its code in every test, so a run may use code that a later lesson step adds. */
export interface LaterCode {
  /** The latest step whose code evidently ran. */
  readonly step: number;
  /** Set if the failure itself is in what that step adds. Otherwise the bug may belong to any step. */
  readonly symptom?: Symptom;
}

export interface Symptom {
  readonly kind:
    | 'throws-on-entries'
    | 'fails-on-snapshot'
    | 'snapshot-differs'
    | 'result-after-snapshot'
    | 'repeated-snapshots'
    | 'needs-discarded-entry';
  readonly node: NodeId;
}
