import { Antichain } from './antichain.ts';
import {
  BLANK,
  changeCount,
  coveredCount,
  coveredWith,
  doneWith,
  hasResult,
  isCovered,
  isDone,
  resultSetOf,
  statusAt,
  unusedCount,
  withAllCovered,
  withResultSet,
  withStatus,
  NO_RESULTS,
  type Configuration,
  type Status,
  type ResultSets,
} from './configuration.ts';
import { IMPOSSIBLE, INITIAL, type CallKind, type TransitionTable } from './transition-table.ts';

export interface PendingOperation {
  readonly kind: CallKind;
  /** Its return time, if known. */
  readonly returnsAt?: number;
}

/** What the configurations of one frontier share. */
export interface SearchContext {
  readonly transitions: TransitionTable;
  readonly sets: ResultSets;
  readonly configurationsMax: number;
  readonly slots: readonly (PendingOperation | undefined)[];
  /** The kinds of the indefinite operations that may still take effect. */
  readonly indefiniteKinds: readonly CallKind[];
}

/** An operation that the search may linearize. */
type Candidate = PendingCandidate | { readonly isPending: false; readonly kind: CallKind; readonly kindIndex: number };

interface PendingCandidate {
  readonly isPending: true;
  readonly kind: CallKind;
  readonly slot: number;
  /** The slots of the other candidates of this kind that return earlier. */
  readonly earlierSlots: readonly number[];
}

/** Where an operation is linearized: after all others so far, or just before the last blind one. */
type Position = 'last' | 'covered';

/** The configurations just before and after an operation is linearized. */
interface Placement {
  readonly before: Configuration;
  readonly after: Configuration;
}

/** If the operation would leave `state` unchanged, adds the result that it would have there to its status. */
export function withNoOpResult(
  { transitions, sets }: SearchContext,
  status: Status,
  kind: CallKind,
  state: number,
): Status {
  if (transitions.next(kind, state) !== state) return status;
  return withResultSet(status, sets.plus(resultSetOf(status), transitions.resultIn(kind, state)));
}

/**
 * Finds the configurations that remain when one operation returns. `Frontier` defines the terms and has an example.
 * Three rules keep their number small:
 *
 * - If a pending operation would leave the current state unchanged, its result is recorded as possible and it stays
 *   pending. A read then never has to be linearized anywhere else. An update may: a write of 1 over 1 can be needed
 *   later to restore the 1.
 * - Any subset of the covered blind operations may have taken effect, and other covered operations may have observed
 *   them. The choice is deferred until one returns.
 * - A configuration is dropped if another allows all of its continuations (`Antichain`).
 *
 * So only operations that are neither blind nor reads (cas) are tried speculatively in different orders, and fifty
 * writers on one key cost one configuration per value rather than one per subset.
 */
export class ReturnSearch {
  readonly #context: SearchContext;
  readonly #returning: PendingCandidate;
  /** The other pending operations that can change the state. */
  readonly #updates: PendingCandidate[] = [];
  readonly #survivors: Antichain;
  #isTruncated = false;

  constructor(context: SearchContext, returningSlot: number, returningKind: CallKind) {
    this.#context = context;
    this.#returning = { isPending: true, kind: returningKind, slot: returningSlot, earlierSlots: [] };
    this.#survivors = new Antichain(context.sets);
    const { slots, transitions } = context;
    for (let slot = 0; slot < slots.length; slot++) {
      const operation = slots[slot];
      if (!operation || operation.kind.isRead) continue;
      const { kind, returnsAt = -Infinity } = operation;
      if ((kind.isBlind && transitions.blindState(kind) === IMPOSSIBLE) || slot === returningSlot) continue;
      const earlierSlots: number[] = [];
      for (let i = 0; i < slots.length; i++)
        if (i !== returningSlot && slots[i]?.kind === kind && (slots[i]?.returnsAt ?? Infinity) < returnsAt)
          earlierSlots.push(i);
      this.#updates.push({ isPending: true, kind, slot, earlierSlots });
    }
  }

  /** In every survivor, the returning operation has been linearized and its slot is blank. */
  run(configurations: readonly Configuration[]): { readonly survivors: Antichain; readonly isTruncated: boolean } {
    const { kind, slot } = this.#returning;
    const starts: Configuration[] = [];
    for (const configuration of configurations) {
      const status = statusAt(configuration.statuses, slot);
      if (hasResult(status)) this.#keepEarlierResult(configuration);
      else if (isCovered(status)) this.#linearizeAfterCoveredWrite(configuration);
      const isSettled = isDone(status) || (kind.isRead && hasResult(status));
      if (!isSettled) starts.push(configuration);
    }
    if (starts.length > 0) this.#linearizeLast(starts);
    return { survivors: this.#survivors, isTruncated: this.#isTruncated };
  }

  /** The operation took effect where it got its result. If it is blind and covered, others may have observed it there. */
  #keepEarlierResult(configuration: Configuration): void {
    const { kind, slot } = this.#returning;
    const statuses = configuration.statuses.slice();
    statuses[slot] = BLANK;
    if (kind.isBlind && isAvailable(statusAt(configuration.statuses, slot), 'covered'))
      this.#recordNoOpResults(statuses, this.#context.transitions.blindState(kind), 'covered');
    this.#survivors.add({ state: configuration.state, statuses, counts: configuration.counts });
  }

  /** The operation observed a blind one whose state has since been overwritten: the example's order A C B. */
  #linearizeAfterCoveredWrite(configuration: Configuration): void {
    const { transitions } = this.#context;
    for (const write of this.#candidates(configuration, 'covered')) {
      if (!write.kind.isBlind) continue;
      const hiddenState = transitions.blindState(write.kind);
      if (transitions.next(this.#returning.kind, hiddenState) !== hiddenState) continue;
      const statuses = configuration.statuses.slice();
      statuses[this.#returning.slot] = BLANK;
      let { counts } = configuration;
      if (write.isPending) statuses[write.slot] = this.#doneIn(write.kind, INITIAL);
      else counts = changeCount(counts, write.kindIndex, -1, true);
      this.#recordNoOpResults(statuses, hiddenState, 'covered');
      this.#survivors.add({ state: configuration.state, statuses, counts });
    }
  }

  /**
   * The operation takes effect now, after any sequence of non-blind updates. It and each of those may be preceded by an
   * *enabler*, a blind operation that sets the state that it needs, as A does in the example's order B A C.
   *
   * A configuration is *unobserved* if it ends in an indefinite operation that gave no pending operation a new result.
   * It is useful only if the next operation depends on its state, so nothing blind follows it.
   */
  #linearizeLast(starts: readonly Configuration[]): void {
    const { sets, configurationsMax } = this.#context;
    const returning = this.#returning;
    const observed = new Antichain(sets);
    const unobserved = new Antichain(sets);
    const queue: Configuration[] = [];
    const enqueue = (configuration: Configuration, visited: Antichain): void => {
      const isNew = visited.add(configuration);
      if (isNew) queue.push(configuration);
    };
    for (const start of starts) enqueue(start, observed);
    // The queue grows during this loop.
    for (const base of queue) {
      const isObserved = observed.has(base);
      const isDominated = !isObserved && !unobserved.has(base);
      if (isDominated) continue;
      if (this.#survivors.size + queue.length > configurationsMax) {
        this.#isTruncated = true;
        return;
      }
      const updates = this.#candidates(base, 'last');
      const enablers = isObserved ? updates.filter(({ kind }) => kind.isBlind) : [];
      if (isObserved || !returning.kind.isBlind)
        for (const { after } of this.#placements(base, returning, enablers))
          this.#survivors.add(withStatus(after, returning.slot, BLANK));
      for (const update of updates) {
        if (update.kind.isBlind) continue;
        for (const { before, after } of this.#placements(base, update, enablers)) {
          if (update.isPending || differInStatus(before, after)) enqueue(after, observed);
          else if (!observed.hasDominatorOf(after)) enqueue(after, unobserved);
        }
      }
    }
  }

  /** Returns the ways to linearize an operation next: directly or, unless it is blind, after one of the enablers. */
  #placements(base: Configuration, operation: Candidate, enablers: readonly Candidate[]): Placement[] {
    const found: Placement[] = [];
    if (this.#isUsefulIn(base.state, operation)) found.push({ before: base, after: this.#append(base, operation) });
    if (operation.kind.isBlind) return found;
    for (const enabler of enablers) {
      if (!this.#isUsefulIn(this.#context.transitions.blindState(enabler.kind), operation)) continue;
      const before = this.#append(base, enabler);
      found.push({ before, after: this.#append(before, operation) });
    }
    return found;
  }

  /** Any but the returning operation must change the state, because otherwise its result is recorded as possible. */
  #isUsefulIn(state: number, operation: Candidate): boolean {
    const next = this.#context.transitions.next(operation.kind, state);
    return next !== IMPOSSIBLE && (next !== state || operation === this.#returning);
  }

  /**
   * Returns the other updates that can be linearized at a position. Among interchangeable operations only the first to
   * return is listed, since any other order can be swapped into that one.
   */
  #candidates({ statuses, counts }: Configuration, position: Position): Candidate[] {
    const { sets, indefiniteKinds } = this.#context;
    const found: Candidate[] = this.#updates.filter(({ slot, earlierSlots }) => {
      const status = statusAt(statuses, slot);
      if (!isAvailable(status, position)) return false;
      return !earlierSlots.some((earlierSlot) => {
        const earlier = statusAt(statuses, earlierSlot);
        // Using the earlier one instead must give up no option that this one lacks.
        if (!isAvailable(earlier, position) || (isCovered(earlier) && !isCovered(status))) return false;
        return sets.isSuperset(resultSetOf(status), resultSetOf(earlier));
      });
    });
    indefiniteKinds.forEach((kind, kindIndex) => {
      const count = position === 'covered' ? coveredCount(counts, kindIndex) : unusedCount(counts, kindIndex);
      if (count > 0) found.push({ isPending: false, kind, kindIndex });
    });
    return found;
  }

  /** Returns the configuration with this operation linearized last. The operation must be possible in `base`. */
  #append(base: Configuration, operation: Candidate): Configuration {
    const state = this.#context.transitions.next(operation.kind, base.state);
    const statuses = base.statuses.slice();
    let { counts } = base;
    if (operation.isPending) statuses[operation.slot] = this.#doneIn(operation.kind, base.state);
    else {
      // Covered operations have more options, so they are used last.
      const areAllCovered = coveredCount(counts, operation.kindIndex) === unusedCount(counts, operation.kindIndex);
      counts = changeCount(counts, operation.kindIndex, -1, areAllCovered);
    }
    if (operation.kind.isBlind) {
      this.#coverPending(statuses);
      counts = withAllCovered(counts);
    }
    this.#recordNoOpResults(statuses, state, 'last');
    return { state, statuses, counts };
  }

  #doneIn(kind: CallKind, state: number): Status {
    return doneWith(this.#context.sets.plus(NO_RESULTS, this.#context.transitions.resultIn(kind, state)));
  }

  /** Covers the operations that are not done. A blind one gets its result, which is the same in every state. */
  #coverPending(statuses: Status[]): void {
    const { slots, sets, transitions } = this.#context;
    for (let slot = 0; slot < slots.length; slot++) {
      const kind = slots[slot]?.kind;
      const status = statusAt(statuses, slot);
      if (!kind || isDone(status)) continue;
      const getsResult = kind.isBlind && transitions.blindState(kind) !== IMPOSSIBLE;
      const results = resultSetOf(status);
      statuses[slot] = coveredWith(getsResult ? sets.plus(results, transitions.resultIn(kind, INITIAL)) : results);
    }
  }

  /** Lets the pending operations observe the state at a position. */
  #recordNoOpResults(statuses: Status[], state: number, position: Position): void {
    const { slots } = this.#context;
    for (let slot = 0; slot < slots.length; slot++) {
      const kind = slots[slot]?.kind;
      const status = statusAt(statuses, slot);
      if (kind && isAvailable(status, position)) statuses[slot] = withNoOpResult(this.#context, status, kind, state);
    }
  }
}

function isAvailable(status: Status, position: Position): boolean {
  return !isDone(status) && (position === 'last' || isCovered(status));
}

function differInStatus(a: Configuration, b: Configuration): boolean {
  return a.statuses.some((status, slot) => status !== b.statuses[slot]);
}
