import type { Cause, TaskResult, TestResult } from '../results/model.ts';
import { reliableCause } from '../results/reliable-cause.ts';
import type { Code } from './code.ts';

/**
 * Picks the function at fault for a whole task: the one blamed by the most failures, as described by the first of them.
 * Other functions often just propagate the bug, so those that fail in isolation (with references for all others) take
 * priority. Among these, failures in table rows take priority: a row checks the function's own contract, whereas in a
 * run it may merely behave differently from the reference.
 */
export function findTaskCause({ task, tests }: Pick<TaskResult, 'task' | 'tests'>): Cause | undefined {
  const all = tests.flatMap(({ failure }) =>
    failure?.cause && (failure.culprits?.includes(task) ?? true)
      ? [{ cause: failure.cause, isRow: failure.rows !== undefined }]
      : [],
  );
  const isolated = all.filter(({ cause }) => cause.isAlone);
  const causes = ([isolated.filter(({ isRow }) => isRow), isolated].find(({ length }) => length > 0) ?? all).map(
    ({ cause }) => cause,
  );
  const countOf = (name: string): number => causes.filter((cause) => cause.function === name).length;
  const maxCount = Math.max(0, ...causes.map((cause) => countOf(cause.function)));
  return causes.find((one) => countOf(one.function) === maxCount);
}

/**
 * Blames the function that mutates module-level variables, if exactly one does. Rerunning with reference functions
 * can't find it, because the reruns share the variable across runs and servers just as the failed run did.
 */
export function findHiddenStateCause({ changedGlobals }: Code): Cause | undefined {
  const [only, ...others] = new Set(changedGlobals.flatMap(({ by }) => by));
  if (only === undefined || others.length > 0) return undefined;
  const names = changedGlobals.filter(({ by }) => by.length > 0).map(({ name, line }) => `${name} (line ${line})`);
  return {
    function: only,
    did: `changes ${names.join(', ')}, outside the state`,
    should: 'remembers nothing outside the state',
  };
}

/** Adds the line on which the function is declared, if the source contains it. */
export async function withDeclarationLine(source: string, cause: Cause): Promise<Cause> {
  // Imported lazily, so that passing runs don't load the compiler.
  const { findDeclarationLine } = await import('./syntax/declaration-line.ts');
  const line = findDeclarationLine(source, cause.function);
  return { ...cause, ...(line !== undefined && { line }) };
}

/** Applies `reliableCause` to every test and adds line numbers. `known` is the task's cause. */
export function withReliableCauses(
  tests: readonly TestResult[],
  { source, known }: { readonly source: string; readonly known: Cause | undefined },
): Promise<readonly TestResult[]> {
  return Promise.all(
    tests.map(async (test) => {
      if (!test.failure?.cause) return test;
      const { cause: _, ...failure } = test.failure;
      const cause = reliableCause(test.failure, known);
      return { ...test, failure: { ...failure, ...(cause && { cause: await withDeclarationLine(source, cause) }) } };
    }),
  );
}
