import type { TraceEvent } from './events.ts';
import type { Subject } from './subject.ts';
import type { WrongFact } from './wrong-fact.ts';

/** Describes how a run violated a rule. */
export interface Violation {
  /** One sentence about this run, such as `S5 leads term 5 without entry 2, which S1 had committed`. */
  readonly summary: string;
  readonly got?: string;
  readonly expected?: string;
  /** The servers involved. The run's summary focuses on them where possible. */
  readonly nodes: readonly string[];
  /** What is wrong, as data. If an effect broke the rule, that effect is the default. */
  readonly wrong?: WrongFact | undefined;
  /** The client request that the first of the `nodes` never answered. */
  readonly unanswered?: unknown;
  /** The values that the violation is about. Reports show the events that stored and lost them. */
  readonly subjects?: readonly Subject[] | undefined;
  /** Set only if the violation is about exactly one place in one log. The cluster view marks it. */
  readonly offendingEntry?: EntryPlace | undefined;
}

/** An index in a server's log, which may have no entry there. */
export interface EntryPlace {
  readonly node: string;
  readonly index: number;
}

/** Returned by a checker's `step`, instead of its next state, to report a violation. */
export class Broken implements Violation {
  readonly summary: string;
  readonly nodes: readonly string[];
  readonly got?: string;
  readonly expected?: string;
  declare readonly offendingEntry?: EntryPlace;
  /** Private, so that a violation can be copied and compared as plain data. */
  readonly #subjects: Violation['subjects'];
  readonly #wrong: Violation['wrong'];

  constructor({ summary, nodes, got, expected, subjects, wrong, offendingEntry }: Violation) {
    this.#wrong = wrong;
    this.#subjects = subjects;
    this.summary = summary;
    this.nodes = nodes;
    if (got !== undefined) this.got = got;
    if (expected !== undefined) this.expected = expected;
    if (offendingEntry) this.offendingEntry = offendingEntry;
  }

  get subjects(): Violation['subjects'] {
    return this.#subjects;
  }

  get wrong(): Violation['wrong'] {
    return this.#wrong;
  }
}

/**
 * Checks one invariant as a fold over a trace. Its state (`Memory`) must be immutable plain data, so that the model
 * checker can store and compare it.
 */
export interface Checker<Memory = unknown> extends Rule {
  /**
   * Set if the checker reads only effects, writes, crashes and restarts, and never node states. The model checker may
   * then merge states that behave identically.
   */
  readonly ofEffects?: true;
  /** The event kinds passed to `step`. Defaults to all. */
  readonly hears?: readonly TraceEvent['kind'][];
  readonly start: Memory;
  step(memory: Memory, event: TraceEvent): Memory | Broken;
}

export function ignoresEventKind({ hears }: Checker, kind: TraceEvent['kind']): boolean {
  return hears?.includes(kind) === false;
}

/** A protocol rule, as cited in reports. */
export interface Rule {
  /** Short name used throughout the workbook, such as `LC`. */
  readonly id: string;
  /** The rule as a sentence without a full stop, or the paper's term for it, such as `Leader Completeness`. */
  readonly name: string;
  /** The sentence, if `name` is a term. Either must be true at each step that cites it, and give no later step away. */
  readonly statement?: string;
  /** Paper and section, such as `Raft §5.4.3, Fig. 3`. */
  readonly source: string;
  /** The state or result fields that distinguish this rule from others in its suite; `disk` stands for persistence. */
  readonly about?: readonly string[];
}

/** Returns only the fields that a report cites. */
export function citedRule({ id, name, statement, source }: Rule): Rule {
  return { id, name, ...(statement !== undefined && { statement }), source };
}

interface RunningChecker {
  readonly checker: Checker;
  memory: unknown;
}

/** Feeds each event to several checkers and returns the first violation. */
export class CheckerSet {
  readonly #checkers: readonly RunningChecker[];
  readonly #subscribersByKind = new Map<TraceEvent['kind'], readonly RunningChecker[]>();

  constructor(checkers: readonly Checker[]) {
    this.#checkers = checkers.map((checker) => ({ checker, memory: checker.start }));
  }

  #subscribersOf(kind: TraceEvent['kind']): readonly RunningChecker[] {
    const cached = this.#subscribersByKind.get(kind);
    if (cached) return cached;
    const subscribers = this.#checkers.filter(({ checker }) => !ignoresEventKind(checker, kind));
    this.#subscribersByKind.set(kind, subscribers);
    return subscribers;
  }

  step(
    event: TraceEvent,
  ): { readonly rule: Rule; readonly violation: Violation; readonly checker: Checker } | undefined {
    for (const subscriber of this.#subscribersOf(event.kind)) {
      const { checker } = subscriber;
      const memory = checker.step(subscriber.memory, event);
      if (memory instanceof Broken) return { rule: citedRule(checker), violation: memory, checker };
      subscriber.memory = memory;
    }
    return undefined;
  }
}
