import type { TraceEvent } from './events.ts';

/** A rule was broken: which, by whom, and what should have been. */
export interface Violation {
  /** One sentence about this run, such as `S5 leads term 5 without entry 2, which S1 had committed`. */
  readonly summary: string;
  readonly got?: string;
  readonly expected?: string;
  /** Servers that had a hand in it; the shown schedule keeps to them where it can. */
  readonly nodes: readonly string[];
}

/** Marks a violation among a checker's memories. */
export class Broken implements Violation {
  readonly summary: string;
  readonly nodes: readonly string[];
  readonly got?: string;
  readonly expected?: string;

  constructor({ summary, nodes, got, expected }: Violation) {
    this.summary = summary;
    this.nodes = nodes;
    if (got !== undefined) this.got = got;
    if (expected !== undefined) this.expected = expected;
  }
}

/**
 * One invariant: a fold over a trace. Its memory is plain data and never changed in place,
 * so that it can be part of an explored state.
 */
export interface Checker<Memory = unknown> extends Rule {
  /**
   * True where it reads what leaves a node, what is written, crashes and restarts, and no node's state: then exploration
   * may join states of a node that only differ in what never shows.
   */
  readonly ofEffects?: true;
  /** The events that it looks at; all unless given. Its memory stays as it is through the others. */
  readonly hears?: readonly TraceEvent['kind'][];
  readonly start: Memory;
  step(memory: Memory, event: TraceEvent): Memory | Broken;
}

export function isDeafTo({ hears }: Checker, kind: TraceEvent['kind']): boolean {
  return hears?.includes(kind) === false;
}

/** The rule as a report names it. */
export interface Rule {
  /** Short name used throughout the workbook, such as `LC`. */
  readonly id: string;
  /** The paper's name for it, such as `Leader Completeness`. */
  readonly name: string;
  /** Paper and section, such as `Raft §5.4.3, Fig. 3`. */
  readonly source: string;
  /** What of a state or an answer it is about, where that tells it from others of its suite; `disk` for what has to be written. */
  readonly about?: readonly string[];
}

/** Runs several checkers side by side; the first broken rule ends the fold. */
export class CheckerSet {
  readonly #checkers: readonly Checker[];
  readonly #memories: unknown[];
  /** Places of the checkers that look at such an event. */
  readonly #hearing = new Map<TraceEvent['kind'], readonly number[]>();

  constructor(checkers: readonly Checker[]) {
    this.#checkers = checkers;
    this.#memories = this.#checkers.map((checker) => checker.start);
  }

  #placesFor(kind: TraceEvent['kind']): readonly number[] {
    const known = this.#hearing.get(kind);
    if (known) return known;
    const places = this.#checkers.flatMap((checker, place) => (isDeafTo(checker, kind) ? [] : [place]));
    this.#hearing.set(kind, places);
    return places;
  }

  step(event: TraceEvent): { readonly rule: Rule; readonly violation: Violation } | undefined {
    for (const place of this.#placesFor(event.kind)) {
      const checker = this.#checkers[place] as Checker;
      const memory = checker.step(this.#memories[place], event);
      if (memory instanceof Broken) {
        const { id, name, source } = checker;
        return { rule: { id, name, source }, violation: memory };
      }
      this.#memories[place] = memory;
    }
    return undefined;
  }
}
