import { defined } from '../../kernel/invariant.ts';
import { Antichain } from './antichain.ts';
import {
  BLANK,
  changeCount,
  isCovered,
  isDone,
  resultSetOf,
  statusAt,
  unusedCount,
  withNewKind,
  withoutKind,
  withResultSet,
  withStatus,
  NO_RESULTS,
  type Configuration,
  type IndefiniteCounts,
  type ResultSets,
} from './configuration.ts';
import { ReturnSearch, withNoOpResult, type PendingOperation, type SearchContext } from './return-search.ts';
import { ACCEPTED, INITIAL, type CallKind, type TransitionTable } from './transition-table.ts';

/**
 * All possible configurations (partial linearizations) of one key's history so far, updated event by event. If none
 * remains, the history is not linearizable. The search is breadth-first so that this is detected at the event that
 * causes it.
 *
 * An operation is *pending* from its invocation to its return, and occupies a numbered *slot* meanwhile. An
 * *indefinite* operation never returns, and may take effect at any later time; equal ones are only counted. A *blind*
 * operation, such as a write, ignores the previous state. `Status` defines *done* and *covered*.
 *
 * Operations are linearized just in time (Lowe 2017, §4): nothing is ordered until one returns, and `ReturnSearch` then
 * puts before it only what its result needs. In this history, which frontier.test.ts runs, A writes 1, B writes 2 and
 * C reads:
 *
 *     event                configurations afterwards         order so far
 *     A, B and C start     no value
 *     B returns            value 2, A covered, C covered     B; A and C may each come before or after it
 *     C returns 1          value 2, A done                   A C B
 *                          value 1, A done                   B A C
 *     A returns            value 2                           A C B
 *                          value 1                           B A C
 *     D reads and gets 1   value 1                           B A C D
 *     E reads and gets 2   none: the history is not linearizable
 */
export class Frontier implements SearchContext {
  readonly transitions: TransitionTable;
  readonly sets: ResultSets;
  readonly configurationsMax: number;
  readonly slots: (PendingOperation | undefined)[] = [];
  readonly indefiniteKinds: CallKind[] = [];
  configurations: readonly Configuration[] = [{ state: INITIAL, statuses: [], counts: [] }];
  /** Whether configurations were dropped at the limit. The remaining ones are still valid. */
  isTruncated = false;

  constructor(transitions: TransitionTable, sets: ResultSets, configurationsMax: number) {
    this.transitions = transitions;
    this.sets = sets;
    this.configurationsMax = configurationsMax;
  }

  copy(): Frontier {
    const copy = new Frontier(this.transitions, this.sets, this.configurationsMax);
    copy.slots.push(...this.slots);
    copy.indefiniteKinds.push(...this.indefiniteKinds);
    copy.configurations = this.configurations;
    copy.isTruncated = this.isTruncated;
    return copy;
  }

  /** Starts an operation and returns its slot. */
  invoke(operation: PendingOperation): number {
    const free = this.slots.indexOf(undefined);
    const slot = free < 0 ? this.slots.length : free;
    this.slots[slot] = operation;
    this.configurations = this.configurations.map((configuration) =>
      withStatus(configuration, slot, withNoOpResult(this, BLANK, operation.kind, configuration.state)),
    );
    return slot;
  }

  /** Starts an operation whose outcome will never be known. */
  invokeIndefinite(kind: CallKind): void {
    if (kind.isRead) return;
    const kindIndex = this.#registerIndefinite(kind);
    this.#updateCounts(({ counts }) => changeCount(counts, kindIndex, 1, false));
  }

  /** Ends a pending operation with an unknown outcome. */
  markIndefinite(slot: number): void {
    const kind = this.transitions.kindOf(this.#kindAt(slot).call);
    if (!kind.isRead) {
      const kindIndex = this.#registerIndefinite(kind);
      this.#updateCounts(({ statuses, counts }) => {
        const status = statusAt(statuses, slot);
        return isDone(status) ? counts : changeCount(counts, kindIndex, 1, isCovered(status));
      });
    }
    this.#endWithoutResult(slot);
  }

  /** Ends a pending operation that definitely had no effect. */
  fail(slot: number): void {
    this.configurations = this.configurations.filter(({ statuses }) => !isDone(statusAt(statuses, slot)));
    this.#endWithoutResult(slot);
  }

  /** Completes an operation whose result was unknown at invocation. `kind` carries the result. */
  completeWith(slot: number, kind: CallKind): void {
    const { sets, transitions } = this;
    this.slots[slot] = { kind };
    const accepted = sets.plus(NO_RESULTS, ACCEPTED);
    const configurations: Configuration[] = [];
    for (const configuration of this.configurations) {
      const status = statusAt(configuration.statuses, slot);
      const isAccepted = sets
        .items(resultSetOf(status))
        .some((id) => transitions.accepts(kind, transitions.result(id)));
      if (isDone(status) && !isAccepted) continue;
      configurations.push(withStatus(configuration, slot, withResultSet(status, isAccepted ? accepted : NO_RESULTS)));
    }
    this.configurations = configurations;
    this.complete(slot);
  }

  /** Completes an operation with its recorded result, keeping only the configurations that can linearize it by now. */
  complete(slot: number): void {
    const { survivors, isTruncated } = new ReturnSearch(this, slot, this.#kindAt(slot)).run(this.configurations);
    this.isTruncated ||= isTruncated;
    this.#freeSlot(slot, survivors);
  }

  #kindAt(slot: number): CallKind {
    return defined(this.slots[slot], 'a pending operation in the slot').kind;
  }

  /** Returns the kind's index in `indefiniteKinds`, adding it if it is new. */
  #registerIndefinite(kind: CallKind): number {
    const known = this.indefiniteKinds.indexOf(kind);
    if (known >= 0) return known;
    this.#updateCounts(({ counts }) => withNewKind(counts));
    return this.indefiniteKinds.push(kind) - 1;
  }

  #updateCounts(countsOf: (configuration: Configuration) => IndefiniteCounts): void {
    this.configurations = this.configurations.map((one) => ({
      state: one.state,
      statuses: one.statuses,
      counts: countsOf(one),
    }));
  }

  #endWithoutResult(slot: number): void {
    const survivors = new Antichain(this.sets);
    for (const configuration of this.configurations) survivors.add(withStatus(configuration, slot, BLANK));
    this.#freeSlot(slot, survivors);
  }

  /** Also drops the indefinite kinds that are used up in every survivor. */
  #freeSlot(slot: number, survivors: Antichain): void {
    this.configurations = survivors.items();
    this.slots[slot] = undefined;
    for (let kindIndex = this.indefiniteKinds.length - 1; kindIndex >= 0; kindIndex--) {
      if (this.configurations.some(({ counts }) => unusedCount(counts, kindIndex) > 0)) continue;
      this.indefiniteKinds.splice(kindIndex, 1);
      this.#updateCounts(({ counts }) => withoutKind(counts, kindIndex));
    }
  }
}
