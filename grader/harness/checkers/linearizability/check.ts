import { defined } from '../../kernel/invariant.ts';
import type { Plain } from '../../node/plain.ts';
import { IMPOSSIBLE, TransitionTable, type CallKind } from './transition-table.ts';
import { Frontier } from './frontier.ts';
import { ResultSets } from './configuration.ts';
import type { Operation, Specification } from './specification.ts';

export type Verdict =
  | { readonly verdict: 'linearizable' }
  | {
      readonly verdict: 'violated';
      /** Empty if the specification has no keys. */
      readonly key: string;
      /** The first operation, in return order, at whose return the history stops being linearizable. */
      readonly operation: Operation;
      /** The results that it could legally have returned. */
      readonly possible: readonly Plain[];
    }
  /** The search exceeded its limit on configurations (partial linearizations). */
  | { readonly verdict: 'undecided'; readonly key: string };

export interface CheckOptions {
  /** Approximate limit on the configurations examined each time an operation returns. */
  readonly configurationsMax?: number;
}

const CONFIGURATIONS_MAX = 10_000;
/**
 * Configuration limit of the quick first pass. Any linearization that this pass finds is valid, however much it pruned.
 */
const FIRST_PASS_LIMIT = 100;

/**
 * Checks whether some sequential order of the operations explains their results and respects real time: an operation
 * that returned before another was invoked comes first.
 *
 * The search is that of Wing and Gong (1993) with Lowe's memoization of configurations (2017), run breadth-first, one
 * key at a time; see `Frontier`. Configurations beyond the limit are dropped. If one survives to the end, the history
 * is still linearizable; if none does after dropping, the verdict is `undecided`.
 *
 * Rejecting a history means ruling out every order. With 50 clients on one key, that can take about a minute.
 */
export function checkLinearizable(
  operations: readonly Operation[],
  specification: Specification,
  options: CheckOptions = {},
): Verdict {
  let undecided: Verdict | undefined;
  let first: Extract<Verdict, { verdict: 'violated' }> | undefined;
  const transitions = new TransitionTable(specification);
  for (const [key, history] of groupByKey(operations, specification)) {
    const verdict = checkKey(key, history, transitions, options);
    if (verdict.verdict === 'undecided') undecided ??= verdict;
    if (verdict.verdict === 'violated' && (!first || returnTimeOf(verdict.operation) < returnTimeOf(first.operation)))
      first = verdict;
  }
  return first ?? undecided ?? { verdict: 'linearizable' };
}

/**
 * Whether `checkLinearizable` would return `violated`. Skips the extra searches that locate and explain the violation.
 */
export function isViolated(
  operations: readonly Operation[],
  specification: Specification,
  { configurationsMax = CONFIGURATIONS_MAX }: CheckOptions = {},
): boolean {
  const transitions = new TransitionTable(specification);
  return [...groupByKey(operations, specification).values()].some((history) =>
    isRefuted(history, transitions, configurationsMax),
  );
}

export function groupByKey(
  operations: readonly Operation[],
  { keyOf }: Specification,
): ReadonlyMap<string, readonly Operation[]> {
  const keys = new Map<string, Operation[]>();
  for (const operation of operations) {
    const key = keyOf?.(operation.call) ?? '';
    keys.getOrInsertComputed(key, () => []).push(operation);
  }
  return keys;
}

function returnTimeOf({ returnedAt }: Operation): number {
  return returnedAt ?? Infinity;
}

export interface TimelineEvent {
  readonly at: number;
  readonly isReturn: boolean;
  readonly operation: Operation;
}

/** Returns invocations and returns in real-time order. On ties invocations come first, so the operations overlap. */
export function buildTimeline(operations: readonly Operation[]): readonly TimelineEvent[] {
  const timeline = operations.map((operation): TimelineEvent => ({
    at: operation.invokedAt,
    isReturn: false,
    operation,
  }));
  for (const operation of operations)
    if (operation.returnedAt !== undefined) timeline.push({ at: operation.returnedAt, isReturn: true, operation });
  return timeline.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
}

function checkKey(
  key: string,
  history: readonly Operation[],
  transitions: TransitionTable,
  { configurationsMax = CONFIGURATIONS_MAX }: CheckOptions,
): Verdict {
  const { frontier, failing } = search(history, transitions, configurationsMax);
  if (!failing) return { verdict: 'linearizable' };
  if (frontier.isTruncated) return { verdict: 'undecided', key };
  const timeline = buildTimeline(history);
  const operation = findFirstViolation(timeline, failing, transitions, configurationsMax);
  const possible = possibleResults(historyUntil(timeline, operation), operation, transitions, configurationsMax);
  return { verdict: 'violated', key, operation, possible };
}

function isRefuted(history: readonly Operation[], transitions: TransitionTable, configurationsMax: number): boolean {
  const { frontier, failing } = search(history, transitions, configurationsMax);
  return failing !== undefined && !frontier.isTruncated;
}

/** Searches with a low limit first, and with the full limit only if that is inconclusive. */
function search(history: readonly Operation[], transitions: TransitionTable, configurationsMax: number): SearchOutcome {
  const timeline = buildTimeline(dropIrrelevant(history, transitions));
  const firstPass = advanceFrontier(timeline, transitions, Math.min(FIRST_PASS_LIMIT, configurationsMax));
  return firstPass.failing && firstPass.frontier.isTruncated
    ? advanceFrontier(timeline, transitions, configurationsMax)
    : firstPass;
}

/**
 * Removes blind operations (writes that ignore the previous state) that never returned and whose resulting state no
 * other operation can have observed. Only another blind operation could follow one in a linearization, so omitting it
 * changes nothing.
 */
function dropIrrelevant(history: readonly Operation[], transitions: TransitionTable): readonly Operation[] {
  const lastWitnesses = new Map<CallKind, number>();
  for (const operation of history) {
    const kind = transitions.kindOfOperation(operation);
    const { returnedAt = Infinity } = operation;
    if (!kind.isBlind && !(kind.isRead && returnedAt === Infinity))
      lastWitnesses.set(kind, Math.max(returnedAt, lastWitnesses.get(kind) ?? 0));
  }
  const lastUses = new Map<number, number>();
  return history.filter((operation) => {
    const kind = transitions.kindOfOperation(operation);
    if (operation.returnedAt !== undefined || !kind.isBlind) return true;
    const state = transitions.blindState(kind);
    const last = lastUses.getOrInsertComputed(state, () =>
      Math.max(
        -Infinity,
        ...[...lastWitnesses]
          .filter(([witness]) => transitions.next(witness, state) !== IMPOSSIBLE)
          .map(([, at]) => at),
      ),
    );
    return last >= operation.invokedAt;
  });
}

/**
 * Finds the first return at which the history so far is not linearizable. This may be later than `found`, because the
 * search uses the results of pending operations in advance.
 */
function findFirstViolation(
  timeline: readonly TimelineEvent[],
  found: Operation,
  transitions: TransitionTable,
  configurationsMax: number,
): Operation {
  const returns = timeline.filter(({ isReturn }) => isReturn).map(({ operation }) => operation);
  const suspects = returns.slice(Math.max(0, returns.indexOf(found)));
  const isWrong = (operation: Operation): boolean =>
    isRefuted(historyUntil(timeline, operation), transitions, configurationsMax);
  return suspects.find(isWrong) ?? defined(suspects.at(-1), 'a return in a violated history');
}

/** Returns the history up to the return of `last`. Operations still pending then are treated as never returning. */
export function historyUntil(timeline: readonly TimelineEvent[], last: Operation): readonly Operation[] {
  const end = timeline.findIndex(({ isReturn, operation }) => isReturn && operation === last);
  const returned = new Set(
    timeline
      .slice(0, end + 1)
      .filter(({ isReturn }) => isReturn)
      .map(({ operation }) => operation),
  );
  const begun = timeline
    .slice(0, end)
    .filter(({ isReturn }) => !isReturn)
    .map(({ operation }) => operation);
  return begun.map((operation) => (returned.has(operation) ? operation : makeIndefinite(operation)));
}

/** Drops an operation's return, so that it may or may not have taken effect. */
export function makeIndefinite({ id, client, call, invokedAt }: Operation): Operation {
  return { id, client, call, invokedAt };
}

interface SearchOutcome {
  readonly frontier: Frontier;
  readonly slots: ReadonlyMap<Operation, number>;
  /** The operation at whose return no configuration remained. */
  readonly failing?: Operation;
}

/**
 * Advances a frontier through the history until it ends or no configuration remains. If `stopBefore` is given, that
 * operation's result is treated as unknown and the search stops just before its return.
 */
function advanceFrontier(
  timeline: readonly TimelineEvent[],
  transitions: TransitionTable,
  configurationsMax: number,
  stopBefore?: Operation,
): SearchOutcome {
  const frontier = new Frontier(transitions, new ResultSets(), configurationsMax);
  const slots = new Map<Operation, number>();
  for (const { isReturn, operation } of timeline) {
    const { call, returnedAt } = operation;
    if (isReturn) {
      if (operation === stopBefore) break;
      frontier.complete(defined(slots.get(operation), 'an invocation before each return'));
    } else if (returnedAt === undefined) frontier.invokeIndefinite(transitions.kindOfOperation(operation));
    else if (operation === stopBefore) slots.set(operation, frontier.invoke({ kind: transitions.kindOf(call) }));
    else slots.set(operation, frontier.invoke({ kind: transitions.kindOfOperation(operation), returnsAt: returnedAt }));
    if (frontier.configurations.length === 0) return { frontier, slots, failing: operation };
  }
  return { frontier, slots };
}

/** The results that `failing` could have returned, given the history up to its return. */
function possibleResults(
  history: readonly Operation[],
  failing: Operation,
  transitions: TransitionTable,
  configurationsMax: number,
): readonly Plain[] {
  const { frontier, slots } = advanceFrontier(buildTimeline(history), transitions, configurationsMax, failing);
  const slot = slots.get(failing);
  // A truncated search can run out of configurations before the invocation.
  return slot === undefined ? [] : possibleResultsAt(frontier, slot, transitions);
}

/**
 * All results that the pending operation in `slot` could return now. It must have been invoked without a recorded
 * result.
 */
export function possibleResultsAt(frontier: Frontier, slot: number, transitions: TransitionTable): readonly Plain[] {
  const kind = frontier.slots[slot]?.kind;
  if (!kind) return [];
  const candidates = new Set(transitions.states.map((_, state) => transitions.resultIn(kind, state)));
  return [...candidates]
    .map((id) => transitions.result(id))
    .filter((result) => {
      const tried = frontier.copy();
      tried.completeWith(slot, transitions.kindOf(kind.call, { result }));
      return tried.configurations.length > 0;
    });
}
