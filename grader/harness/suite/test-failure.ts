import { currentBreakpoint } from '../cluster/calls.ts';
import type { Fault } from '../cluster/code-error.ts';
import type { Failure, TestVerdict } from './outcome.ts';

/** Thrown to end the current test with a verdict and a failure report. */
export class TestFailure extends Error {
  readonly verdict: TestVerdict;
  readonly failure: Failure;

  constructor(verdict: TestVerdict, failure: Failure) {
    super(failure.summary);
    this.name = 'TestFailure';
    this.verdict = verdict;
    this.failure = { ...currentBreakpoint(), ...failure };
  }
}

/** Thrown when the submission's process has ended, so that the rest of the test can't run. */
export class HostTerminated extends TestFailure {}

/** Wraps an error that the suite's own check of a table row has thrown. */
export class RowCheckError extends Error {
  readonly row: string;

  constructor(row: string, cause: unknown) {
    super(`The check of the row “${row}” threw.`, { cause });
    this.row = row;
  }
}

/** Fails the current test with an error in the submission's code. */
export function failWithFault(
  { verdict, ...fault }: Fault,
  details: Partial<Failure> = {},
  output: readonly string[] = [],
): never {
  throw new TestFailure(verdict, {
    wrong: { kind: 'throw' },
    ...details,
    ...fault,
    ...(fault.wrong && details.wrong?.node !== undefined && { wrong: { ...fault.wrong, node: details.wrong.node } }),
    ...(output.length > 0 && { output }),
  });
}

/** Runs `body` and returns the failure that it throws, if any. Rethrows `HostTerminated` and all other errors. */
export async function catchFailure(body: () => Promise<unknown>): Promise<TestFailure | undefined> {
  try {
    await body();
    return undefined;
  } catch (thrown) {
    if (thrown instanceof TestFailure && !(thrown instanceof HostTerminated)) return thrown;
    throw thrown;
  }
}
