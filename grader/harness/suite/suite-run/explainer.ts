import type { CodeHost } from '../../cluster/code-host.ts';
import type { Run } from '../../cluster/simulation.ts';
import type { FailureFacts } from '../failure-facts.ts';
import type { TranscriptHead } from '../outcome.ts';
import type { TestFailure } from '../test-failure.ts';

/**
 * Turns what the harness has established into what a learner reads. `explain/` implements it, so the harness knows no
 * narration. An explainer can't change a verdict.
 */
export interface Explainer {
  /** Returns the failure with its explanation. `repeatTest` runs the whole test again, and returns its failure, if any. */
  readonly explain: (
    thrown: TestFailure,
    repeatTest: (host: CodeHost) => Promise<TestFailure | undefined>,
  ) => Promise<FailureFacts>;
  /** Returns the reported run with its events. */
  readonly transcribe: (run: Run, reported: TranscriptHead) => TranscriptHead;
}

/** The grader's own tests set `GRADE_STRICT` to see the errors that would otherwise only shorten a report. */
export function isStrict(): boolean {
  const { process } = globalThis as { process?: { env?: Readonly<Record<string, string | undefined>> } };
  return process?.env?.['GRADE_STRICT'] === '1';
}
