import { InvariantError } from '../harness/kernel/invariant.ts';
import { isStrict } from '../harness/suite/suite-run/explainer.ts';

/** Returns undefined if `explain` throws, so that a malformed message or state costs only one part of a report. */
export function attempt<T>(explain: () => T): T | undefined {
  try {
    return explain();
  } catch (error) {
    if (isStrict()) throw new InvariantError(`An explanation failed: ${(error as Error).stack}`);
    return undefined;
  }
}
