import { Antichain } from './antichain.ts';
import {
  incrementAt,
  clearSlot,
  COVERED,
  DONE,
  doneWith,
  withStatus,
  resultSetOf,
  consumeSpare,
  withResultSet,
  type Configuration,
} from './configuration.ts';
import { ACCEPTED, INITIAL, type TransitionTable, type CallKind } from './transition-table.ts';
import { ResultSets } from './result-sets.ts';

/** An operation id below this is a slot number. Any other id is this offset plus an index into `spare`. */
const SPARE_ID_OFFSET = 1 << 20;

/** The outcome of linearizing one operation. */
interface Step {
  readonly next: Configuration;
  /** Whether the operation matters: it will return, or it changed the status of a pending operation. */
  readonly isSeen: boolean;
}

/** A pending operation: invoked, but not yet returned. */
export interface Slot {
  readonly kind: CallKind;
  /** Its return time, if known. */
  readonly returnsAt?: number;
}

/**
 * All possible configurations (partial linearizations) of one key's history so far, updated event by event. If none
 * remains, the history is not linearizable. The search is breadth-first so that this is detected at the event that
 * causes it. A *blind* operation, such as a write, ignores the previous state; an *indefinite* one never returns.
 *
 * Operations are linearized just in time (Lowe 2017, §4): when one returns, it is linearized after only those
 * operations that must precede it. Deferring loses nothing, because until an operation returns it doesn't have to
 * precede any other. Three more rules keep the set small:
 *
 * - If a pending operation would leave the current state unchanged, its result is recorded as possible and it stays
 *   pending. A read then never has to be linearized anywhere else. An update may: a write of 1 over 1 can be needed
 *   later to restore the 1.
 * - A blind operation hides state changes just before it, and *covers* the operations pending at that time. Any subset
 *   of the pending blind operations may have taken effect there, and other pending operations may have observed them.
 *   The choice is deferred until one returns.
 * - A configuration is dropped if another allows all of its continuations.
 *
 * So only operations that are neither blind nor reads (cas) are tried speculatively in different orders, and fifty
 * writers on one key cost one configuration per value rather than one per subset.
 */
export class Frontier {
  readonly #transitions: TransitionTable;
  readonly #sets: ResultSets;
  readonly #configurationsMax: number;
  readonly slots: (Slot | undefined)[] = [];
  /** Kinds of the indefinite operations that may still take effect. */
  readonly spare: CallKind[] = [];
  configurations: readonly Configuration[] = [{ state: INITIAL, statuses: [], spare: [] }];
  #updates: { readonly updateSlot: number; readonly earlier: readonly number[] }[] = [];
  /** Whether configurations were dropped at the limit. The remaining ones are still valid. */
  isTruncated = false;

  constructor(transitions: TransitionTable, sets: ResultSets, configurationsMax: number) {
    this.#transitions = transitions;
    this.#sets = sets;
    this.#configurationsMax = configurationsMax;
  }

  copy(): Frontier {
    const copy = new Frontier(this.#transitions, this.#sets, this.#configurationsMax);
    copy.slots.push(...this.slots);
    copy.spare.push(...this.spare);
    copy.configurations = this.configurations;
    copy.isTruncated = this.isTruncated;
    return copy;
  }

  /** Starts an operation and returns the slot that identifies it until it ends. */
  invoke(operation: Slot): number {
    const free = this.slots.indexOf(undefined);
    const slot = free < 0 ? this.slots.length : free;
    this.slots[slot] = operation;
    this.configurations = this.configurations.map((configuration) => {
      const statuses = configuration.statuses.slice();
      statuses[slot] = this.#withObservedResult(operation.kind, configuration.state, 0);
      return { ...configuration, statuses };
    });
    return slot;
  }

  /** Starts an operation whose outcome will never be known. */
  invokeIndefinite(kind: CallKind): void {
    if (kind.isRead) return;
    const index = this.#ensureSpareIndex(kind);
    this.configurations = this.configurations.map((configuration) => ({
      ...configuration,
      spare: incrementAt(configuration.spare, 2 * index, 1),
    }));
  }

  /** Ends a pending operation with an unknown outcome. */
  markIndefinite(slot: number): void {
    const { call } = (this.slots[slot] as Slot).kind;
    const kind = this.#transitions.kindOf(call);
    const index = kind.isRead ? -1 : this.#ensureSpareIndex(kind);
    this.#freeSlot(slot, ({ spare }, status) => {
      if (index < 0 || (status & DONE) !== 0) return spare;
      const counted = incrementAt(spare, 2 * index, 1);
      return (status & COVERED) === 0 ? counted : incrementAt(counted, 2 * index + 1, 1);
    });
  }

  /** Ends a pending operation that definitely had no effect. */
  fail(slot: number): void {
    this.configurations = this.configurations.filter(({ statuses }) => ((statuses[slot] as number) & DONE) === 0);
    this.#freeSlot(slot, ({ spare }) => spare);
  }

  /** Completes an operation whose result was unknown at invocation. `kind` carries the result. */
  completeWith(slot: number, kind: CallKind): void {
    this.slots[slot] = { kind };
    const accepted = this.#sets.plus(0, ACCEPTED);
    const configurations: Configuration[] = [];
    for (const configuration of this.configurations) {
      const status = configuration.statuses[slot] as number;
      const isAccepted = this.#sets
        .items(resultSetOf(status))
        .some((result) => this.#transitions.accepts(kind, this.#transitions.result(result)));
      if ((status & DONE) !== 0 && !isAccepted) continue;
      configurations.push({
        ...configuration,
        statuses: withStatus(configuration.statuses, slot, withResultSet(status, isAccepted ? accepted : 0)),
      });
    }
    this.configurations = configurations;
    this.complete(slot);
  }

  /** Completes an operation with its recorded result, keeping only the configurations that can linearize it by now. */
  complete(slot: number): void {
    const { kind } = this.slots[slot] as Slot;
    this.#findUpdates();
    const survivors = new Antichain(this.#sets);
    const isExplained = (status: number): boolean => (status & DONE) !== 0 || resultSetOf(status) !== 0;
    const todo: Configuration[] = [];
    for (const configuration of this.configurations) {
      const status = configuration.statuses[slot] as number;
      if (isExplained(status)) survivors.add(this.#retire(configuration, slot));
      else if ((status & COVERED) !== 0)
        for (const found of this.#observeCoveredWrites(configuration, slot)) survivors.add(found);
      // No search is needed if the operation is done, or is a read that already has its result.
      if ((status & DONE) === 0 && !(isExplained(status) && kind.isRead)) todo.push(configuration);
    }
    if (todo.length > 0) this.#linearize(todo, slot, survivors);
    this.configurations = survivors.items();
    this.slots[slot] = undefined;
    this.#pruneSpare();
  }

  /**
   * Linearizes the operation in `slot` now, after any others that must precede it: non-blind updates, each possibly
   * preceded by a blind operation that enables it. A configuration is *unobserved* if it ends in an indefinite
   * operation whose effect nothing has seen; it is only useful if the next operation depends on that state.
   */
  #linearize(starts: readonly Configuration[], slot: number, survivors: Antichain): void {
    const { kind } = this.slots[slot] as Slot;
    const bases = new Antichain(this.#sets);
    const unobserved = new Antichain(this.#sets);
    const todo = starts.filter((configuration) => bases.add(configuration));
    for (let i = 0; i < todo.length; i++) {
      const base = todo[i] as Configuration;
      const isUnobserved = unobserved.has(base);
      if (!isUnobserved && !bases.has(base)) continue;
      if (survivors.size + todo.length > this.#configurationsMax) {
        this.isTruncated = true;
        return;
      }
      const others = this.#candidates(base, slot);
      const enablers = isUnobserved ? [] : others.filter((operationId) => this.#kindOf(operationId).isBlind);
      if (!isUnobserved || !kind.isBlind)
        for (const { next } of this.#placementsOf(base, slot, enablers, true)) survivors.add(clearSlot(next, slot));
      for (const operationId of others) {
        if (this.#kindOf(operationId).isBlind) continue;
        for (const { next, isSeen } of this.#placementsOf(base, operationId, enablers, false)) {
          if (isSeen ? bases.add(next) : !bases.hasDominatorOf(next) && unobserved.add(next)) todo.push(next);
        }
      }
    }
  }

  /**
   * Returns the ways to linearize one operation next: directly or, unless it is blind, after one of the blind
   * `enablers`. Without `allowNoOp` it must change the state, because otherwise its result is already recorded as
   * possible.
   */
  #placementsOf(base: Configuration, operationId: number, enablers: readonly number[], allowNoOp: boolean): Step[] {
    const kind = this.#kindOf(operationId);
    const found: Step[] = [];
    const isUseful = (state: number): boolean => {
      const next = this.#transitions.next(kind, state);
      return next >= 0 && (allowNoOp || next !== state);
    };
    const step = (from: Configuration): void => {
      const next = this.#append(from, operationId);
      found.push({
        next,
        isSeen: operationId < SPARE_ID_OFFSET || next.statuses.some((status, i) => status !== from.statuses[i]),
      });
    };
    if (isUseful(base.state)) step(base);
    if (kind.isBlind) return found;
    for (const first of enablers)
      if (isUseful(this.#transitions.blindState(this.#kindOf(first)))) step(this.#append(base, first));
    return found;
  }

  #kindOf(operationId: number): CallKind {
    return operationId < SPARE_ID_OFFSET
      ? (this.slots[operationId] as Slot).kind
      : (this.spare[operationId - SPARE_ID_OFFSET] as CallKind);
  }

  /**
   * Returns the ids of the other updates that can be linearized next or, with `isCovered`, just before the last blind
   * operation. Among interchangeable operations only the first to return is listed, since any other order can be
   * swapped into that one.
   */
  #candidates({ statuses, spare }: Configuration, slot: number, isCovered = false): number[] {
    const found: number[] = [];
    const flagMask = isCovered ? DONE | COVERED : DONE;
    const requiredFlags = isCovered ? COVERED : 0;
    for (const { updateSlot, earlier } of this.#updates) {
      const status = statuses[updateSlot] as number;
      if (updateSlot === slot || (status & flagMask) !== requiredFlags) continue;
      const isLater = earlier.some((other) => {
        const first = statuses[other] as number;
        return (
          other !== slot &&
          (first & flagMask) === requiredFlags &&
          (first & COVERED & ~status) === 0 &&
          this.#sets.isSuperset(resultSetOf(status), resultSetOf(first))
        );
      });
      if (!isLater) found.push(updateSlot);
    }
    for (let k = 0; k < this.spare.length; k++)
      if ((spare[2 * k + Number(isCovered)] as number) > 0) found.push(SPARE_ID_OFFSET + k);
    return found;
  }

  /** Fills `#updates` with the slot of each pending update and the slots of the same kind that return earlier. */
  #findUpdates(): void {
    const { slots } = this;
    this.#updates = [];
    for (let index = 0; index < slots.length; index++) {
      const slot = slots[index];
      if (!slot || slot.kind.isRead || (slot.kind.isBlind && this.#transitions.blindState(slot.kind) < 0)) continue;
      const { kind, returnsAt = NaN } = slot;
      const earlier: number[] = [];
      for (let i = 0; i < slots.length; i++)
        if (slots[i]?.kind === kind && (slots[i]?.returnsAt ?? NaN) < returnsAt) earlier.push(i);
      this.#updates.push({ updateSlot: index, earlier });
    }
  }

  /** Returns the configuration with this operation linearized next. The operation must be possible in `base`. */
  #append(base: Configuration, operationId: number): Configuration {
    const kind = this.#kindOf(operationId);
    const state = this.#transitions.next(kind, base.state);
    const statuses = base.statuses.slice();
    let { spare } = base;
    if (operationId < SPARE_ID_OFFSET)
      statuses[operationId] = doneWith(this.#sets.plus(0, this.#transitions.resultIn(kind, base.state)));
    else spare = consumeSpare(spare, operationId - SPARE_ID_OFFSET, false);
    if (kind.isBlind) spare = this.#cover(statuses, spare);
    this.#recordPossibleResults(statuses, state);
    return { state, statuses, spare };
  }

  /**
   * Marks all operations not yet linearized as covered by a blind one. Mutates `statuses` and returns the new `spare`.
   */
  #cover(statuses: number[], spare: readonly number[]): readonly number[] {
    for (const [i, slot] of this.slots.entries()) {
      const status = statuses[i] as number;
      if (!slot || (status & DONE) !== 0) continue;
      const hasResult = slot.kind.isBlind && this.#transitions.blindState(slot.kind) >= 0;
      const set = hasResult
        ? this.#sets.plus(resultSetOf(status), this.#transitions.resultIn(slot.kind, INITIAL))
        : resultSetOf(status);
      statuses[i] = withResultSet(status | COVERED, set);
    }
    return spare.map((count, i) => (i % 2 === 0 ? count : (spare[i - 1] as number)));
  }

  /**
   * Records a possible result for each pending operation that would leave `state` unchanged. With `isCovered`, only for
   * covered operations.
   */
  #recordPossibleResults(statuses: number[], state: number, isCovered = false): void {
    for (const [i, slot] of this.slots.entries()) {
      const status = statuses[i] as number;
      if (slot && (status & DONE) === 0 && (!isCovered || (status & COVERED) !== 0))
        statuses[i] = this.#withObservedResult(slot.kind, state, status);
    }
  }

  #withObservedResult(kind: CallKind, state: number, status: number): number {
    if (this.#transitions.next(kind, state) !== state) return status;
    return withResultSet(status, this.#sets.plus(resultSetOf(status), this.#transitions.resultIn(kind, state)));
  }

  /**
   * Frees the slot of an operation that already has its result. If it is a covered blind operation, other covered
   * operations may have observed its state.
   */
  #retire(configuration: Configuration, slot: number): Configuration {
    const { kind } = this.slots[slot] as Slot;
    const status = configuration.statuses[slot] as number;
    const statuses = withStatus(configuration.statuses, slot, 0);
    if (kind.isBlind && (status & DONE) === 0 && (status & COVERED) !== 0)
      this.#recordPossibleResults(statuses, this.#transitions.blindState(kind), true);
    statuses[slot] = 0;
    return { ...configuration, statuses };
  }

  /** Returns the configurations in which this covered operation observed the state left by a covered blind one. */
  #observeCoveredWrites(configuration: Configuration, slot: number): Configuration[] {
    const { kind } = this.slots[slot] as Slot;
    const found: Configuration[] = [];
    for (const operationId of this.#candidates(configuration, slot, true)) {
      const other = this.#kindOf(operationId);
      if (!other.isBlind) continue;
      const state = this.#transitions.blindState(other);
      if (this.#transitions.next(kind, state) !== state) continue;
      const statuses = withStatus(configuration.statuses, slot, 0);
      if (operationId < SPARE_ID_OFFSET)
        statuses[operationId] = doneWith(this.#sets.plus(0, this.#transitions.resultIn(other, INITIAL)));
      this.#recordPossibleResults(statuses, state, true);
      statuses[slot] = 0;
      found.push({
        state: configuration.state,
        statuses,
        spare:
          operationId < SPARE_ID_OFFSET
            ? configuration.spare
            : consumeSpare(configuration.spare, operationId - SPARE_ID_OFFSET, true),
      });
    }
    return found;
  }

  #ensureSpareIndex(kind: CallKind): number {
    const known = this.spare.indexOf(kind);
    if (known >= 0) return known;
    this.configurations = this.configurations.map((configuration) => ({
      ...configuration,
      spare: [...configuration.spare, 0, 0],
    }));
    return this.spare.push(kind) - 1;
  }

  #freeSlot(slot: number, spareOf: (configuration: Configuration, status: number) => readonly number[]): void {
    const remaining = new Antichain(this.#sets);
    for (const configuration of this.configurations) {
      remaining.add({
        ...configuration,
        statuses: withStatus(configuration.statuses, slot, 0),
        spare: spareOf(configuration, configuration.statuses[slot] as number),
      });
    }
    this.configurations = remaining.items();
    this.slots[slot] = undefined;
    this.#pruneSpare();
  }

  /** Drops the kinds of indefinite operation that are used up in every configuration. */
  #pruneSpare(): void {
    for (let k = this.spare.length - 1; k >= 0; k--) {
      if (this.configurations.some(({ spare }) => (spare[2 * k] as number) > 0)) continue;
      this.spare.splice(k, 1);
      this.configurations = this.configurations.map((configuration) => ({
        ...configuration,
        spare: configuration.spare.toSpliced(2 * k, 2),
      }));
    }
  }
}
