import type { Failure } from '../harness/suite/outcome.ts';
import type { Cause, TaskResult, TestResult } from '../results/model.ts';
import type { Code } from './code.ts';

/**
 * The function at fault in a task: the one that most failures lead to, told as in the first of them. One mistake fails many tests, and where
 * a test's own cause is another function, that is most often one that passes the mistake on. So where some function fails alone, only such ones count.
 * And one that does so in a row of a table is wrong by its own contract, whereas in a run it may only go another way than the reference.
 */
export function causeIn({ task, tests }: Pick<TaskResult, 'task' | 'tests'>): Cause | undefined {
  const all = tests.flatMap(({ failure }) =>
    failure?.cause && (failure.culprits?.includes(task) ?? true)
      ? [{ cause: failure.cause, isRow: failure.rows !== undefined }]
      : [],
  );
  const alone = all.filter(({ cause }) => cause.isAlone);
  const causes = ([alone.filter(({ isRow }) => isRow), alone].find(({ length }) => length > 0) ?? all).map(
    ({ cause }) => cause,
  );
  const timesOf = (name: string): number => causes.filter((cause) => cause.function === name).length;
  const most = Math.max(0, ...causes.map((cause) => timesOf(cause.function)));
  return causes.find((one) => timesOf(one.function) === most);
}

/**
 * The function that remembers something outside the state, if it is only one. No trial finds it: there, the variable serves all runs and servers
 * as it does in the run that failed.
 */
export function remembering({ changedGlobals }: Code): Cause | undefined {
  const [only, ...more] = new Set(changedGlobals.flatMap(({ by }) => by));
  if (only === undefined || more.length > 0) return undefined;
  const names = changedGlobals.filter(({ by }) => by.length > 0).map(({ name, line }) => `${name} (line ${line})`);
  return {
    function: only,
    did: `changes ${names.join(', ')}, outside the state`,
    should: 'remembers nothing outside the state',
  };
}

/** The same with the line of the function, where the source has it. */
export async function placedIn(source: string, cause: Cause): Promise<Cause> {
  // Imported lazily, so that passing runs don't load the compiler.
  const { findDeclarationLine } = await import('./syntax/declaration-line.ts');
  const line = findDeclarationLine(source, cause.function);
  return { ...cause, ...(line !== undefined && { line }) };
}

/**
 * The cause of a single test as its run shows it. A function that fails only beside others may be passing on the mistake of the one that the
 * whole task led to: it is left out.
 */
export function sureCause({ cause }: Failure, known: Cause | undefined): Cause | undefined {
  if (!cause || !known) return cause;
  if (cause.function === known.function) return { ...(known.line !== undefined && { line: known.line }), ...cause };
  return cause.isAlone ? cause : undefined;
}

/** The same of all tests, with their lines. */
export function surelyPlaced(
  tests: readonly TestResult[],
  { source, known }: { readonly source: string; readonly known: Cause | undefined },
): Promise<readonly TestResult[]> {
  return Promise.all(
    tests.map(async (test) => {
      if (!test.failure?.cause) return test;
      const { cause: _, ...failure } = test.failure;
      const cause = sureCause(test.failure, known);
      return { ...test, failure: { ...failure, ...(cause && { cause: await placedIn(source, cause) }) } };
    }),
  );
}
