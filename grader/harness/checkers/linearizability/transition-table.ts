import { defined } from '../../kernel/invariant.ts';
import { canonicalText, isEqual } from '../../kernel/plain.ts';
import type { Plain } from '../../node/plain.ts';
import type { Operation, Specification } from './specification.ts';

/** A call together with its recorded result, if any. Operations of the same kind are interchangeable. */
export interface CallKind {
  readonly call: Plain;
  /** Absent if the result is unknown, in which case any result is accepted. */
  readonly recorded?: { readonly result: Plain };
  /** Whether the call, with this result, never changes the state. */
  readonly isRead: boolean;
  /** Whether the call ignores the current state, as a write does. */
  readonly isBlind: boolean;
  /** The next state id for each state id, or `IMPOSSIBLE`. */
  readonly next: number[];
  /** The result id for each state id. Always `ACCEPTED` if the kind has a recorded result. */
  readonly results: number[];
}

/** The result id meaning "matches the recorded result". */
export const ACCEPTED = 0;
/** The id of the initial state. */
export const INITIAL = 0;
/** Stands for the next state of a call that can't have its recorded result. */
export const IMPOSSIBLE = -1;

/**
 * Memoizes a specification: states and results get integer ids, and each kind of call is applied at most once per
 * state. It is only a cache and never affects a verdict.
 */
export class TransitionTable {
  readonly #specification: Specification;
  readonly states: Plain[] = [];
  readonly #stateIds = new Map<string, number>();
  readonly #kinds = new Map<string, CallKind>();
  readonly #operations = new WeakMap<Operation, CallKind>();
  readonly #results: Plain[] = [undefined];
  readonly #resultIds = new Map<string, number>();

  constructor(specification: Specification) {
    this.#specification = specification;
    this.stateId(specification.initial);
  }

  stateId(state: Plain): number {
    return this.#stateIds.getOrInsertComputed(canonicalText(state), () => this.states.push(state) - 1);
  }

  resultId(result: Plain): number {
    return this.#resultIds.getOrInsertComputed(canonicalText(result), () => this.#results.push(result) - 1);
  }

  result(id: number): Plain {
    return this.#results[id];
  }

  kindOf(call: Plain, recorded?: { readonly result: Plain }): CallKind {
    const text = canonicalText(recorded ? [call, recorded.result] : [call]);
    const { isRead, isBlind } = this.#specification;
    return this.#kinds.getOrInsertComputed(text, () => ({
      call,
      ...(recorded && { recorded }),
      isRead: isRead?.(call, recorded?.result) ?? false,
      isBlind: isBlind?.(call) ?? false,
      next: [],
      results: [],
    }));
  }

  /**
   * Returns the operation's kind, including its result if it returned. Cached because a history is searched several
   * times, and serializing a call costs more than applying it.
   */
  kindOfOperation(operation: Operation): CallKind {
    let kind = this.#operations.get(operation);
    if (!kind) {
      const { call, returnedAt, result } = operation;
      kind = this.kindOf(call, returnedAt === undefined ? undefined : { result });
      this.#operations.set(operation, kind);
    }
    return kind;
  }

  /** Returns the next state id, or `IMPOSSIBLE`. */
  next(kind: CallKind, state: number): number {
    const cached = kind.next[state];
    if (cached !== undefined) return cached;
    const { state: after, result } = this.#specification.apply(this.states[state], kind.call);
    const isPossible = this.accepts(kind, result);
    kind.results[state] = kind.recorded ? ACCEPTED : this.resultId(result);
    return (kind.next[state] = isPossible ? this.stateId(after) : IMPOSSIBLE);
  }

  /** Returns the call's result id. The call must be possible in this state. */
  resultIn(kind: CallKind, state: number): number {
    this.next(kind, state);
    return defined(kind.results[state], 'a result for each applied call');
  }

  /** Returns the state that a blind call always leads to, or `IMPOSSIBLE`. */
  blindState(kind: CallKind): number {
    return this.next(kind, INITIAL);
  }

  /** Whether the recorded result matches the specification's. */
  accepts({ call, recorded }: CallKind, specified: Plain): boolean {
    if (!recorded) return true;
    const { accepts } = this.#specification;
    return accepts ? accepts(call, specified, recorded.result) : isEqual(specified, recorded.result);
  }
}
