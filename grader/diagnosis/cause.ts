import type { Cause, TaskResult, TestResult } from '../results/model.ts';
import { reliableCause } from '../results/reliable-cause.ts';
import type { Code } from './code.ts';

/**
 * Picks the function at fault for a whole task: the one blamed by the most failures, as described by the first of them.
 *
 * Functions often just propagate a bug, so priority goes to those that still fail when all others come from the
 * reference solution (`isAlone`). Among these, failed table-test rows take priority: a row checks the function's own
 * contract, whereas in a simulated run the function may merely differ from the reference.
 */
export function findTaskCause({ task, tests }: Pick<TaskResult, 'task' | 'tests'>): Cause | undefined {
  // If a test combines the learner's solutions to several tasks, `culprits` lists the tasks at fault.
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
 * Blames the function that mutates module-level variables, if exactly one does. Substituting the reference solution's
 * functions can't find it, because those reruns share the variable across runs and servers just as the failed run did.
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

/** Drops unreliable causes from the tests and adds line numbers to the rest. `known` is the whole task's cause. */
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
