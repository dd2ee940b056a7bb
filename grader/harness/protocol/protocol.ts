import type { Message } from '../node/node.ts';
import type { Checker } from '../trace/checker.ts';
import type { Subject } from '../trace/subject.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { NodeFactory } from './node-factory.ts';
import type { DiagramAdapter } from './diagram-adapter.ts';
import type { TraceFormatter } from './trace-formatter.ts';
import type { LaterCode, RunFailure } from './later-code.ts';
import type { ObservationInput } from './observations.ts';
import type { StallExplainer } from './stall.ts';

/**
 * The interface between the grader and a protocol. Each folder of `grader/protocols` implements it in its `index.ts`.
 */
export type Protocol = ProtocolDefinition | LegacyProtocol;

export interface ProtocolDefinition {
  readonly name: string;
  /** One factory for each kind of node that the protocol's tasks build. */
  readonly factories: readonly NodeFactory[];
  /**
   * Checkers by the names that suites use. If a step violates several, the first is reported, so list causes before
   * their consequences.
   */
  readonly checkers: Readonly<Record<string, Checker>>;
  /** Objects that all nodes share and that a submission can reach. Isolated grading freezes them. */
  readonly shared?: readonly object[];
  /** How runs are described and drawn. Omitted if the protocol's tasks only run other protocols' nodes. */
  readonly presentation?: Presentation;
}

export interface Presentation {
  /** Whether a node state, or a disk's contents, belongs to this protocol. */
  readonly recognizes: (state: StateCopy) => boolean;
  /** Whether no other protocol may interpret this message or a reply to it, whatever its type. */
  readonly ownsMessage?: (message: Message) => boolean;
  readonly formatter: TraceFormatter;
  readonly diagram: DiagramAdapter;
  /** Describes the node at which a run is stuck. Without it, reports show the waiting node's last message. */
  readonly explainStall?: StallExplainer;
  /** @deprecated Has no effect, because only the selected events are described. */
  readonly stallEventsMax?: number;
  /**
   * Returns the values that the violation or stall at the end of `events` is about, if its checker can't name them.
   * Reports show the events that stored and lost them.
   */
  readonly subjectsOf?: (events: readonly TraceEvent[], isStall: boolean) => readonly Subject[];
  /** Selects events to show for the violation with which `events` end, before those that the harness selects. */
  readonly explainViolation?: (events: readonly TraceEvent[]) => readonly TraceEvent[];
  /** For a whole node: finds the lesson step whose code a failing run used. `events` end at the failure. */
  readonly findLaterCode?: (events: readonly TraceEvent[], failure: RunFailure) => LaterCode | undefined;
  /**
   * Extracts observations: lists of facts about the nodes' behaviour, which diagnosis matches against known mistakes.
   */
  readonly observe?: (input: ObservationInput) => object;
}

/** A protocol that uses the deprecated field names. */
interface LegacyProtocol extends Omit<ProtocolDefinition, 'factories' | 'presentation'> {
  readonly kits: readonly NodeFactory[];
  readonly telling?: {
    readonly knows: Presentation['recognizes'];
    readonly lore: TraceFormatter;
    readonly look: DiagramAdapter;
    readonly read: NonNullable<Presentation['observe']>;
  };
}

/** Translates deprecated field names to the current ones. */
export function normalizeProtocol(protocol: Protocol): ProtocolDefinition {
  if ('factories' in protocol) return protocol;
  const { kits: factories, telling, ...rest } = protocol;
  if (!telling) return { factories, ...rest };
  const { knows: recognizes, lore: formatter, look: diagram, read: observe } = telling;
  return { factories, presentation: { recognizes, formatter, diagram, observe }, ...rest };
}
