import type { Cause, TestResult } from '../results/model.ts';
import { withReliableCause } from '../results/reliable-cause.ts';
import { lineOfFunction } from '../../base/source/line-of-function.ts';
import { withTimeout } from '../../base/system/with-timeout.ts';
import type { ChangedGlobal } from './syntax/changed-globals.ts';

/** `grade class` searches untrusted files in its main process, and crafted input can take quadratic time. */
const SEARCH_TIMEOUT_MS = 1000;
const SOURCE_LENGTH_MAX = 256 * 1024;

/**
 * Blames the function that mutates module-level variables, if exactly one does. Rerunning with reference functions
 * can't find it, because the reruns share the variable across runs and servers just as the failed run did.
 */
export function findHiddenStateCause(changedGlobals: readonly ChangedGlobal[]): Cause | undefined {
  const [only, ...others] = new Set(changedGlobals.flatMap(({ by }) => by));
  if (only === undefined || others.length > 0) return undefined;
  const names = changedGlobals.filter(({ by }) => by.length > 0).map(({ name, line }) => `${name} (line ${line})`);
  return {
    function: only,
    did: `changes ${names.join(', ')}, outside the state`,
    should: 'remembers nothing outside the state',
  };
}

/** Adds the line on which the function is declared, unless the source lacks it or exceeds the limits of the search. */
export function withDeclarationLine(source: string, cause: Cause): Cause {
  if (source.length > SOURCE_LENGTH_MAX) return cause;
  try {
    const line = withTimeout(SEARCH_TIMEOUT_MS, () =>
      lineOfFunction(source, cause.function, { followsAliases: false }),
    );
    return { ...cause, ...(line !== undefined && { line }) };
  } catch {
    return cause;
  }
}

/** Drops unreliable causes from the tests and adds line numbers to the rest. `known` is the whole task's cause. */
export function withReliableCauses(
  tests: readonly TestResult[],
  { source, known }: { readonly source: string; readonly known: Cause | undefined },
): readonly TestResult[] {
  return tests.map((test) => {
    if (!test.failure?.cause) return test;
    const failure = withReliableCause(test.failure, known);
    const { cause } = failure;
    return { ...test, failure: { ...failure, ...(cause && { cause: withDeclarationLine(source, cause) }) } };
  });
}
