import type { TestLine } from '../../../harness/suite/outcome.ts';
import type { RunResult, TaskResult } from '../../../results/model.ts';
import type { Sources } from '../book.ts';

export interface GradingRequest {
  /** Must include the earlier tasks that a capstone uses. */
  readonly sources: Sources;
  /** The previous result, whose failures are previewed. */
  readonly lastResult?: TaskResult | undefined;
  /** Stops the run, which then returns partial results with `interrupted`. */
  readonly signal?: AbortSignal;
  readonly onTest?: (line: TestLine) => void;
  /** Called with the early verdict of a test that failed last time. */
  readonly onPreview?: (line: TestLine) => void;
}

/** Grades one task in web workers, one run at a time. */
export interface TaskGrader {
  /** Returns the result before diagnosis. Afterwards, the workers for the next run start by themselves. */
  readonly grade: (request: GradingRequest) => Promise<RunResult>;
  /** Starts the workers ahead of the first run. */
  readonly preload: (sources: Sources) => Promise<void>;
}
