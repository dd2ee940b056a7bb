import { InvariantError } from '../harness/kernel/invariant.ts';

/** The grader's own tests set `GRADE_STRICT` to see the errors that would otherwise only shorten a report. */
export function isStrict(): boolean {
  const { process } = globalThis as { process?: { env?: Readonly<Record<string, string | undefined>> } };
  return process?.env?.['GRADE_STRICT'] === '1';
}

/** Returns undefined if `explain` throws. A malformed message or state must not change the verdict. */
export function attempt<T>(explain: () => T): T | undefined {
  try {
    return explain();
  } catch (error) {
    if (isStrict()) throw new InvariantError(`An explanation failed: ${(error as Error).stack}`);
    return undefined;
  }
}
