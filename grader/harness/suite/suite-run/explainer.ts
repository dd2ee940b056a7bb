import type { CodeHost } from '../../cluster/code-host.ts';
import type { Run } from '../../cluster/simulation.ts';
import type { FailureFacts } from '../failure-facts.ts';
import type { TranscriptHead } from '../outcome.ts';
import type { TestFailure } from '../test-failure.ts';

/** Runs the whole test again on `host`, and returns its failure, if any. */
export type RepeatTest = (host: CodeHost) => Promise<TestFailure | undefined>;

/**
 * Describes a failed test for the learner. `explain/` implements it, so the harness imports
 * no narration code. An explainer can't change a verdict.
 */
export interface Explainer {
  /** Returns the failure with its explanation. */
  readonly explain: (thrown: TestFailure, repeatTest: RepeatTest) => Promise<FailureFacts>;
  /** Returns the reported run with its events. */
  readonly transcribe: (run: Run, reported: TranscriptHead) => TranscriptHead;
}

/** The grader's own tests set `GRADE_STRICT` to see the errors that would otherwise only shorten a report. */
export function isStrict(): boolean {
  const { process } = globalThis as { process?: { env?: Readonly<Record<string, string | undefined>> } };
  return process?.env?.['GRADE_STRICT'] === '1';
}
