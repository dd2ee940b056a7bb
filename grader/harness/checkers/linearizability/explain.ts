import type { Plain } from '../../node/plain.ts';
import { shrinkList } from '../../trace/shrink.ts';
import {
  groupByKey,
  checkLinearizable,
  historyUntil,
  makeIndefinite,
  isViolated,
  buildTimeline,
  type Verdict,
} from './check.ts';
import type { FailedOperation, TimedOperation } from './history.ts';
import { formatAlternatives, callNoun, callText, resultText, resultTexts } from './format.ts';
import { registerSpecification as specification, type Operation } from './specification.ts';

/** An operation formatted for a history diagram. */
export interface ShownOperation {
  readonly client: string;
  /** Such as `write x 2`. */
  readonly call: string;
  /** Such as `1`, `ok` or `error 22 (another value)`. Empty if unknown. */
  readonly result: string;
  /** Whether the result is informative, that is, neither unknown nor just `ok`. */
  readonly isTelling: boolean;
  readonly invokedAt: number;
  /** Absent if the operation is indefinite: it may take effect at any later time, or never. */
  readonly returnedAt?: number;
  /** Virtual times, if known. */
  readonly invokedMs?: number;
  readonly returnedMs?: number;
  /** Whether this is the operation that can't be linearized. */
  readonly isWrong: boolean;
}

/** Explains a linearizability violation by a few conflicting operations on one key. Plain data. */
export interface Explanation {
  readonly key: string;
  /** States which operation can't be linearized and what it should have returned. */
  readonly sentence: string;
  readonly got: string;
  readonly expected: string;
  /**
   * The conflicting operations, in invocation order. No order explains their results, with or without the omitted ones.
   */
  readonly shown: readonly ShownOperation[];
  /** The number of omitted operations on this key that began before the violation. */
  readonly others: number;
  /** The diagram's caption. */
  readonly claim: string;
}

const MAX_SHRINK_ATTEMPTS = 600;
/** Search limit for checking one shrink candidate. Candidates that exceed it are discarded. */
const MAX_SHRINK_CONFIGURATIONS = 1000;

/**
 * Explains why a history is not linearizable. Returns undefined if it is linearizable or undecided.
 *
 * The history is truncated at the first violating return, then shrunk while it remains a violation: reads are removed
 * and updates are made indefinite. Indefinite updates are hidden from the diagram but never removed from the history,
 * which could create a false violation.
 *
 * `failed` lists operations that clients reported as failed. They are not part of the history, but are mentioned if
 * they would explain the wrong result.
 */
export async function explainHistory(
  operations: readonly Operation[],
  failed: readonly FailedOperation[] = [],
): Promise<Explanation | undefined> {
  const verdict = checkLinearizable(operations, specification);
  if (verdict.verdict !== 'violated') return undefined;
  const { key, operation: wrong, possible } = verdict;
  const history = historyUntil(buildTimeline(groupByKey(operations, specification).get(key) ?? []), wrong);
  const kept = await findConflictingOperations(history, verdict);
  const explanation = buildExplanation(key, history, wrong, kept, possible);
  return { ...explanation, claim: explanation.claim + describeFalseFailures(failed, wrong) };
}

type Violated = Extract<Verdict, { verdict: 'violated' }>;

interface ShrinkAttempt {
  readonly kept: readonly Operation[];
  readonly isViolated: boolean;
}

/** Shrinks the history to the operations that conflict with the violating one, regardless of the rest. */
async function findConflictingOperations(
  history: readonly Operation[],
  { operation: wrong, possible }: Violated,
): Promise<readonly Operation[]> {
  let tries = 0;
  const others = history.filter((operation) => operation !== wrong && operation.returnedAt !== undefined);
  // The shrinker removes from the end first. Prefer to keep the writes of the expected value, then the most recent
  // operations.
  const writers = findWriters(possible, wrong, others);
  const byPriority = [...writers, ...others.filter((operation) => !writers.includes(operation)).reverse()];
  return shrinkList<Operation, ShrinkAttempt>(byPriority, {
    attempt: (kept) => {
      tries++;
      const candidate = weakenHistory(history, new Set([...kept, wrong]));
      return Promise.resolve({
        kept,
        isViolated: isViolated(candidate, specification, { configurationsMax: MAX_SHRINK_CONFIGURATIONS }),
      });
    },
    evaluate: (candidate) => (candidate.isViolated ? candidate.kept : null),
    isBudgetSpent: () => tries >= MAX_SHRINK_ATTEMPTS,
    // Try one candidate at a time.
    width: 1,
  });
}

/** Weakens every operation outside `kept`: reads are removed and updates become indefinite. */
export function weakenHistory(history: readonly Operation[], kept: ReadonlySet<Operation>): readonly Operation[] {
  return history.flatMap((operation) => {
    if (kept.has(operation)) return [operation];
    return specification.isRead?.(operation.call, operation.result) ? [] : [makeIndefinite(operation)];
  });
}

function buildExplanation(
  key: string,
  history: readonly Operation[],
  wrong: Operation,
  kept: readonly Operation[],
  possible: readonly Plain[],
): Explanation {
  const shown = history.filter((operation) => operation === wrong || kept.includes(operation));
  const got = resultText(wrong.result);
  const expected = formatAlternatives(resultTexts(possible));
  const others = history.length - shown.length;
  return {
    key,
    sentence: `${wrong.client}'s ${callNoun(wrong.call)} is not linearizable: it returned ${got}, but every valid order of the operations gives ${expected}${describeWriter(possible, wrong, kept)}.`,
    got,
    expected,
    shown: shown.map((operation) => toShownOperation(operation, operation === wrong)),
    others,
    claim: formatCaption(shown.length, others),
  };
}

function formatCaption(shown: number, others: number): string {
  const opening =
    shown === 1
      ? 'No valid order explains this result'
      : `No order of these ${shown} operations explains their results`;
  if (others === 0) return `${opening}.`;
  const rest = others === 1 ? 'the other operation' : `the ${others} other operations`;
  return `${opening}, with or without ${rest} on this key.`;
}

/** Returns a sentence for each operation that was reported as failed but would explain the wrong result. */
function describeFalseFailures(failed: readonly FailedOperation[], wrong: Operation): string {
  const { initial, apply, keyOf } = specification;
  const explains = ({ call }: FailedOperation): boolean =>
    keyOf?.(call) === keyOf?.(wrong.call) &&
    resultText(apply(apply(initial, call).state, wrong.call).result) === resultText(wrong.result);
  return failed
    .filter(explains)
    .map(({ client, call }) => ` ${client} had reported that its ${callNoun(call)} failed.`)
    .join('');
}

/**
 * Names the operation that wrote the expected value. Empty unless exactly one result is possible and exactly one shown
 * operation produces it.
 */
function describeWriter(possible: readonly Plain[], wrong: Operation, kept: readonly Operation[]): string {
  const [writer, another] = findWriters(possible, wrong, kept);
  if (resultTexts(possible).length > 1 || !writer || another) return '';
  const { returnedMs } = writer as Partial<TimedOperation>;
  return ` (${callText(writer.call)} by ${writer.client}${returnedMs === undefined ? '' : `, done at ${returnedMs} ms`})`;
}

/**
 * Returns the operations after which `wrong` would have one of the `possible` results, latest first. Empty if the
 * initial state already gives such a result.
 */
function findWriters(possible: readonly Plain[], wrong: Operation, others: readonly Operation[]): readonly Operation[] {
  const { initial, apply } = specification;
  const texts = resultTexts(possible);
  const isPossible = (state: Plain): boolean => texts.includes(resultText(apply(state, wrong.call).result));
  return isPossible(initial) ? [] : others.filter(({ call }) => isPossible(apply(initial, call).state)).reverse();
}

function toShownOperation(operation: Operation, isWrong: boolean): ShownOperation {
  const { client, call, invokedAt, returnedAt, result } = operation;
  const { invokedMs, returnedMs } = operation as Partial<TimedOperation>;
  const text = returnedAt === undefined ? '' : resultText(result);
  return {
    client,
    call: callText(call),
    result: text,
    isTelling: text !== '' && text !== 'ok',
    invokedAt,
    ...(returnedAt !== undefined && { returnedAt }),
    ...(invokedMs !== undefined && { invokedMs }),
    ...(returnedMs !== undefined && { returnedMs }),
    isWrong,
  };
}
