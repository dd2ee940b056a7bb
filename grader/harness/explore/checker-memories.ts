import { defined, InvariantError } from '../kernel/invariant.ts';
import { canonicalText } from '../kernel/plain.ts';
import { Broken, citedRule, ignoresEventKind, type Checker, type Rule, type Violation } from '../trace/checker.ts';
import type { TraceEvent } from '../trace/events.ts';
import { Interner, type TransitionId } from './ids.ts';
import type { Transition } from './local-state.ts';
import { ABSENT, PairTable } from './pair-table.ts';

/** A rule that was violated by one node's transition during model checking. */
export interface BrokenRule {
  readonly rule: Rule;
  readonly violation: Violation;
}

/**
 * Interns the combined memory (state) of all checkers as one id. Each checker processes a transition's events at most
 * once per distinct memory.
 */
export class CheckerMemories {
  readonly #transitions: readonly Transition[];
  readonly #checkers: readonly MemoizedChecker[];
  /** Tuples of one memory id per checker. */
  readonly #tuples = new Interner<readonly number[]>();
  readonly #failures: (BrokenRule | undefined)[] = [];
  /** Maps (tuple, transition) to `2 * nextTuple`, or to `2 * index + 1` for an index into the list of failures. */
  readonly #next = new PairTable();

  /** The caller may keep appending to `transitions`. */
  constructor(checkers: readonly Checker[], transitions: readonly Transition[]) {
    this.#transitions = transitions;
    this.#checkers = checkers.map((checker) => new MemoizedChecker(checker));
  }

  /** Returns the memory id after a trace's first event. Throws if that event violates a rule. */
  begin(event: TraceEvent): number {
    return this.#tupleOf(this.#checkers.map((checker) => checker.begin(event)));
  }

  /** Returns the memory id after a transition. On a violation or code failure, returns a negative id for `broken`. */
  after(memory: number, transitionId: TransitionId): number {
    let next = this.#next.get(memory, transitionId);
    if (next === ABSENT) {
      next = this.#fold(memory, transitionId);
      this.#next.add(memory, transitionId, next);
    }
    return (next & 1) === 0 ? next >> 1 : -1 - (next >> 1);
  }

  /** Returns the violation for a negative id from `after`, or undefined if the code failed instead. */
  broken(failureId: number): BrokenRule | undefined {
    return this.#failures[-1 - failureId];
  }

  #fold(memory: number, transitionId: TransitionId): number {
    const { events, fault, isLivelocked } = defined(this.#transitions[transitionId], 'a transition for each id');
    const results = this.#tuples
      .item(memory)
      .map((memoryId, i) =>
        defined(this.#checkers[i], 'a checker for each memory').after(memoryId, transitionId, events),
      );
    const broken = results.filter((result) => typeof result !== 'number');
    // The earliest violation wins. Ties go to the checker listed first.
    const [first] = broken.sort((a, b) => a.at - b.at);
    if (first || fault || isLivelocked) return 2 * (this.#failures.push(first?.broken) - 1) + 1;
    return 2 * this.#tupleOf(results.filter((result) => typeof result === 'number'));
  }

  #tupleOf(tuple: readonly number[]): number {
    return this.#tuples.idOf(tuple.join(), () => tuple);
  }
}

/** A violation and its event index. `broken` is undefined if the checker threw. */
interface BrokenAt {
  readonly at: number;
  readonly broken: BrokenRule | undefined;
}

/** One checker, with its memories interned and its transitions cached. */
class MemoizedChecker {
  readonly #checker: Checker;
  readonly #memories = new Interner<unknown>();
  readonly #next = new PairTable();
  readonly #failures: BrokenAt[] = [];

  constructor(checker: Checker) {
    this.#checker = checker;
  }

  begin(event: TraceEvent): number {
    const result = this.#fold(this.#idOf(this.#checker.start), [event]);
    if (typeof result === 'number') return result;
    if (result.broken) throw new Error(`The model starts with a broken rule: ${result.broken.violation.summary}`);
    // The code failed to create an initial state. Its start step will report that.
    return this.#idOf(this.#checker.start);
  }

  after(memory: number, transitionId: TransitionId, events: readonly TraceEvent[]): number | BrokenAt {
    let next = this.#next.get(memory, transitionId);
    if (next === ABSENT) {
      const result = this.#fold(memory, events);
      next = typeof result === 'number' ? 2 * result : 2 * (this.#failures.push(result) - 1) + 1;
      this.#next.add(memory, transitionId, next);
    }
    return (next & 1) === 0 ? next >> 1 : defined(this.#failures[next >> 1], 'a cached failure');
  }

  #fold(id: number, events: readonly TraceEvent[]): number | BrokenAt {
    const start = this.#memories.item(id);
    let memory = start;
    for (const [at, event] of events.entries()) {
      if (ignoresEventKind(this.#checker, event.kind)) continue;
      const next = this.#step(memory, event);
      if (next === undefined) return { at, broken: undefined };
      if (next.memory instanceof Broken)
        return { at, broken: { rule: citedRule(this.#checker), violation: next.memory } };
      memory = next.memory;
    }
    // Most transitions leave the memory unchanged, and serializing it is the dominant cost.
    return memory === start ? id : this.#idOf(memory);
  }

  /** Returns undefined if the checker throws, which a malformed state or message from node code can cause. */
  #step(memory: unknown, event: TraceEvent): { readonly memory: unknown } | undefined {
    try {
      return { memory: this.#checker.step(memory, event) };
    } catch (thrown) {
      if (thrown instanceof InvariantError) throw thrown;
      return undefined;
    }
  }

  #idOf(memory: unknown): number {
    return this.#memories.idOf(canonicalText(memory), () => memory);
  }
}
