import type { Cause, FailureFacts } from './findings.ts';

interface HasFailure {
  readonly failure?: FailureFacts;
}

/**
 * Picks the function at fault for a whole task: the one blamed by the most failures, as described by the first of them.
 * Other functions often just propagate the bug, so those that fail in isolation (with references for all others) take
 * priority. Among these, failures in table rows take priority: a row checks the function's own contract, whereas in a
 * run it may merely behave differently from the reference.
 */
export function findTaskCause({
  task,
  tests,
}: {
  readonly task: string;
  readonly tests: readonly HasFailure[];
}): Cause | undefined {
  const all = tests.flatMap(({ failure }) =>
    failure?.cause && concerns(task, failure) ? [{ cause: failure.cause, isRow: failure.rows !== undefined }] : [],
  );
  const isolated = preferring(all, ({ cause }) => cause.isAlone === true);
  const causes = preferring(isolated, ({ cause, isRow }) => isRow && cause.isAlone === true).map(({ cause }) => cause);
  const countOf = (name: string): number => causes.filter((cause) => cause.function === name).length;
  const maxCount = Math.max(0, ...causes.map((cause) => countOf(cause.function)));
  return causes.find((one) => countOf(one.function) === maxCount);
}

/**
 * Returns the failures that show the task's faulty function, or all if that is unknown, simplest first. Table rows come
 * first, then simulated runs, then the model checker's. A row can fail for a reason other than its table's rule, so
 * tables with more failed rows lead.
 */
export function rankCounterexamples<Test extends Required<HasFailure>>(
  task: string,
  tests: readonly Test[],
): readonly Test[] {
  const name = findTaskCause({ task, tests })?.function;
  const sizeOf = ({ rows, events = Number.MAX_SAFE_INTEGER }: FailureFacts): number => (rows ? -rows.length : events);
  const relevant = preferring(tests, ({ failure }) => concerns(task, failure));
  return preferring(relevant, ({ failure }) => failure.cause?.function === name).toSorted(
    ({ failure: a }, { failure: b }) => Number('states' in a) - Number('states' in b) || sizeOf(a) - sizeOf(b),
  );
}

/** A test that also runs the learner's solutions to earlier tasks may fail because of one of those. */
function concerns(task: string, { culprits }: FailureFacts): boolean {
  return culprits?.includes(task) ?? true;
}

/** Returns the matching items, or all if none matches. */
function preferring<T>(items: readonly T[], matches: (item: T) => boolean): readonly T[] {
  return items.some(matches) ? items.filter(matches) : items;
}
