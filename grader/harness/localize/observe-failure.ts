import { isEndlessLoop, type SourceLocation } from '../cluster/code-error.ts';
import type { FailedTest } from './case-log.ts';
import { confirmCause } from './cause/confirm-cause.ts';
import { findMissingAction } from './cause/find-missing-action.ts';
import type { RerunOutcome } from './cause/trials.ts';
import { storyOf } from './events/key-events.ts';
import { findFaultyEvent } from './faulty-event.ts';
import type { CodeFrame, FailureFacts, LineFindings } from './findings.ts';
import { buildFrame } from './path/build-frame.ts';
import { findPath } from './path/find-path.ts';
import { findHiddenStatePath } from './path/hidden-state-path.ts';
import { pathAt, RecordedCase, type RecordableSubmission } from './path/recorded-case.ts';
import type { Recording } from './path/recording.ts';
import { localNameOf, type Statement } from './path/statements.ts';

const REPLY_CALL = /\breply\s*\(/;
const ASYNC_CALL = /\b(?:execute|rpc)\s*[(<]/;

export interface ObservedSubmission extends RecordableSubmission {
  readonly file: string;
  readonly exports: readonly string[];
}

export interface ObservationOptions {
  /** Whether to mark a faulty event and lines. */
  readonly marksFault: boolean;
  /** The number of a further call or event whose path is wanted. */
  readonly requested: number | undefined;
}

/** Reruns a failure to see what the submission does. Returns undefined if the failure doesn't recur. */
export async function observeFailure(
  test: FailedTest,
  submission: ObservedSubmission,
  { marksFault, requested }: ObservationOptions,
): Promise<LineFindings | undefined> {
  const { exports, file } = submission;
  const { failure, reproduce } = test;
  if (failure.finding === 'G-HIDDEN-STATE') {
    const path = await findHiddenStatePath(submission, reproduce);
    return path && { path };
  }
  const recorded = await RecordedCase.open(submission, reproduce, failure.rows !== undefined);
  if (recorded?.rerun.outcome.failure === undefined) return undefined;
  const story = marksFault ? storyWithFaultyEvent(failure, recorded.rerun.outcome) : {};
  const line = stoppingLine(failure, file);
  const found = await findPath(recorded, { ...failure, ...story }, submission, exports, line);
  const path = found?.path;
  const extra = requested === undefined ? undefined : await pathAt(recorded, requested);
  const frame = path && marksFault && line !== undefined ? buildFrame([line], path, submission) : undefined;
  return {
    ...story,
    ...(marksFault && refineCause(failure, frame, exports, found?.recorded ?? recorded)),
    ...(frame && { frame }),
    ...(path && { path: { ...path, ...(extra && { requested: extra }) } }),
    ...describeLinesRun(failure, recorded.rerun, submission),
  };
}

function storyWithFaultyEvent({ cause }: FailureFacts, { run }: RerunOutcome): LineFindings {
  const faultyEvent = findFaultyEvent(cause, run);
  return run && faultyEvent !== undefined ? { faultyEvent, ...storyOf(run, [faultyEvent]) } : {};
}

/** Returns the line that threw or loops, if any. Other findings, such as a promise in the state, are detected after the faulty line. */
function stoppingLine(failure: FailureFacts, file: string): number | undefined {
  const { location, finding } = failure;
  return location?.file === file && (finding === undefined || isEndlessLoop(failure)) ? location.line : undefined;
}

/** Blames the function of an endless loop, or adds the missing action if no line is to blame. Keeps only what the run confirms. */
function refineCause(
  failure: FailureFacts,
  frame: CodeFrame | undefined,
  exports: readonly string[],
  recorded: RecordedCase,
): LineFindings {
  if (isEndlessLoop(failure)) {
    const name = exportNamed(frame?.marks[0]?.function, exports) ?? exportNamed(frame?.entry, exports);
    return name === undefined ? {} : { cause: { function: name } };
  }
  const { cause } = failure;
  if (!cause) return {};
  const missing = frame ? undefined : findMissingAction(failure);
  const turn = recorded.turnNumbered(cause.eventNumber ?? cause.callNumber);
  const executions = recorded.rerun.executions.filter((execution) => execution.turn === turn);
  return { cause: confirmCause({ ...cause, ...(missing !== undefined && { missing }) }, executions) };
}

function exportNamed(localName: string | undefined, exports: readonly string[]): string | undefined {
  return exports.find((name) => localNameOf(name) === localName);
}

function describeLinesRun(
  failure: FailureFacts,
  { reached, lostReplies, failedCall }: Recording,
  submission: ObservedSubmission,
): LineFindings {
  const { statements } = submission;
  // Supplied code also replies, and those replies are not the submission's.
  const [lostReply] = lostReplies.flatMap((id) => locate(REPLY_CALL, statements[id], submission) ?? []);
  // The error of a call that fails later has no line of the submission in its stack.
  const location =
    failure.error && !failure.location ? locate(ASYNC_CALL, statements[failedCall ?? -1], submission) : undefined;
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
