import { currentBreakpoint } from '../cluster/calls.ts';
import type { Fault } from '../cluster/code-error.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';
import type { FailedCase } from './failed-case.ts';
import type { CheckFacts, FailureFacts, LoadFacts, ThrowFacts } from './failure-facts.ts';
import type { TestVerdict } from './outcome.ts';

/** Thrown to end the current test with a verdict. */
export class TestFailure extends Error {
  readonly verdict: TestVerdict;
  readonly failure: FailureFacts;
  readonly failedCase: FailedCase | undefined;

  constructor(verdict: TestVerdict, failure: FailureFacts, failedCase?: FailedCase) {
    super(failure.summary);
    this.name = 'TestFailure';
    this.verdict = verdict;
    this.failure = { ...currentBreakpoint(), ...failure };
    this.failedCase = failedCase;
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

/** The fields of a failure that say in which situation the submission threw. */
type Situation = Omit<CheckFacts, 'summary'> | Omit<ThrowFacts, 'summary'> | Omit<LoadFacts, 'summary'>;

/** Returns the failure for an error in the submission's code. */
export function failureOfFault(
  { verdict, ...fault }: Fault,
  situation: Situation,
  output: readonly string[] = [],
  failedCase?: FailedCase,
): TestFailure {
  const wrong = fault.wrong ?? { kind: 'throw' };
  const failure = {
    ...situation,
    ...fault,
    wrong: { ...wrong, ...nodeOf(situation) },
    ...(output.length > 0 && { output }),
  };
  return new TestFailure(verdict, failure, failedCase);
}

function nodeOf({ wrong }: Situation): Pick<WrongFact, 'node'> {
  return wrong?.node === undefined ? {} : { node: wrong.node };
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
