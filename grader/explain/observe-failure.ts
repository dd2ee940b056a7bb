import { isEndlessLoop, type SourceLocation } from '../harness/cluster/code-error.ts';
import type { FailedTest } from './counterexamples.ts';
import { findMissingAction } from './cause/find-missing-action.ts';
import { storyOf } from './story/key-events.ts';
import { findFaultyEvent, spansOperation } from './faulty-event.ts';
import { findPath, type FoundPath } from './find-path.ts';
import { withExplanation, type Failure } from './failure.ts';
import type { LineFindings, Story } from './findings.ts';
import { findHiddenStateCalls } from './recorder/hidden-state-path.ts';
import { pathAt, RecordedCase, type RecordableSubmission } from './recorder/recorded-case.ts';
import type { Recording } from './recorder/recording.ts';
import type { Statement } from './recorder/statements.ts';
import { confirmCause } from './place/confirm-cause.ts';

const REPLY_CALL = /\breply\s*\(/;
const ASYNC_CALL = /\b(?:execute|rpc)\s*[(<]/;

export interface ObservedSubmission extends RecordableSubmission {
  readonly file: string;
  readonly exports: readonly string[];
}

export interface ObservationOptions {
  /** Whether to mark a faulty event. */
  readonly marksFault: boolean;
  /** Whether the task has functions that can be at fault one by one. */
  readonly hasCauses: boolean;
  /** The number of a further call or event whose path is wanted. */
  readonly requested: number | undefined;
}

/** Reruns a failure to see what the submission does. Returns undefined if the failure doesn't recur. */
export async function observeFailure(
  test: FailedTest,
  submission: ObservedSubmission,
  { marksFault, hasCauses, requested }: ObservationOptions,
): Promise<LineFindings | undefined> {
  const { exports, file } = submission;
  const { failure, reproduce } = test;
  if (failure.kind === 'divergence') {
    const calls = await findHiddenStateCalls(submission, reproduce);
    return calls && { path: { excerpt: calls, calls, uncalled: [], usedFields: [] } };
  }
  const recorded = await RecordedCase.open(submission, reproduce, failure.kind === 'row');
  if (recorded?.rerun.outcome.failure === undefined) return undefined;
  const run = marksFault ? recorded.rerun.outcome.run : undefined;
  const storyAround = (event: number | undefined): Story =>
    run && event !== undefined ? storyOf(run, failure.eventLog, [event]) : {};
  const expectedEvent = (run && failure.cause?.call?.number) ?? findFaultyEvent(failure.cause, run);
  const story = storyAround(expectedEvent);
  const linesRun = describeLinesRun(failure, recorded.rerun, submission);
  const stop = stoppingLine(withExplanation(failure, linesRun), file);
  const found = await findPath(recorded, withExplanation(failure, story), submission, exports, stop);
  const { path, place } = found ?? {};
  const extra = requested === undefined ? undefined : await pathAt(recorded, requested);
  // No single event of a storm or livelock is at fault.
  const event = run?.exceeded && place?.kind !== 'line' ? undefined : (place?.number ?? expectedEvent);
  const isProven = run && event !== undefined && place?.kind !== 'function' && !spansOperation(failure.cause);
  return {
    ...(event === expectedEvent ? story : storyAround(event)),
    ...(isProven && { faultyEvent: event }),
    ...(marksFault && hasCauses && refineCause(failure, found ?? { recorded })),
    ...(place && { place }),
    ...(path && { path: { ...path, ...(extra && { requested: extra }) } }),
    ...linesRun,
  };
}

/** Returns the line that threw or loops, if any. Changing a frozen message throws too. Other findings, such as a promise in the state, are detected after the faulty line. */
function stoppingLine(failure: Failure, file: string): number | undefined {
  const { location, finding, error } = failure;
  const hasStopped = error !== undefined || finding === undefined || finding === 'G-ALIAS' || isEndlessLoop(failure);
  return location?.file === file && hasStopped ? location.line : undefined;
}

/** Adds the missing action, unless the code threw. Keeps only what the run confirms. */
function refineCause(
  failure: Failure,
  { isDoubtful, recorded }: Pick<FoundPath, 'isDoubtful' | 'recorded'>,
): LineFindings {
  const { cause } = failure;
  if (!cause) return {};
  if (isDoubtful) return { cause: { ...cause, isDoubtful } };
  const missing = failure.location ? undefined : findMissingAction(failure);
  const turn = recorded.turnNumbered(cause.eventNumber ?? cause.callNumber);
  const executions = recorded.rerun.executions.filter((execution) => execution.turn === turn);
  return { cause: confirmCause({ ...cause, ...(missing !== undefined && { missing }) }, executions) };
}

function describeLinesRun(
  failure: Failure,
  { reached, lostReplies, failedCall }: Recording,
  submission: ObservedSubmission,
): LineFindings {
  const { statements } = submission;
  // Supplied code also replies, and those replies are not the submission's.
  const [lostReply] = lostReplies.flatMap((id) => locate(REPLY_CALL, statements[id], submission) ?? []);
  // The error of a call that fails later has no line of the submission in its stack.
  const location =
    failedCall && failedCall.errorName === failure.error?.name && !failure.location
      ? locate(ASYNC_CALL, statements[failedCall.statement], submission)
      : undefined;
  const linesRun = reached.flatMap((id) => (statements[id]?.kind === 'entry' ? [] : linesOf(statements[id])));
  return {
    linesRun: [...new Set(linesRun)].sort((a, b) => a - b),
    ...(location && { location }),
    ...(lostReply && { lostReplyLine: lostReply.line }),
  };
}

function locate(
  pattern: RegExp,
  statement: Statement | undefined,
  { file, source }: ObservedSubmission,
): SourceLocation | undefined {
  return linesOf(statement)
    .map((line) => ({ file, line, column: (source[line - 1] ?? '').search(pattern) + 1 }))
    .find(({ column }) => column > 0);
}

function linesOf(statement: Statement | undefined): readonly number[] {
  return statement ? Array.from({ length: statement.lastLine - statement.line + 1 }, (_, i) => statement.line + i) : [];
}
