import type { SourceLocation } from '../../cluster/code-error.ts';
import type { LineFindings } from '../findings.ts';
import type { FailedTest } from '../lines/case-log.ts';
import { findPath } from './find-path.ts';
import { pathAt, RecordedCase, type RecordableSubmission } from './recorded-case.ts';
import type { Statement } from './statements.ts';

const REPLY_CALL = /\breply\s*\(/;
const ASYNC_CALL = /\b(?:execute|rpc)\s*[(<]/;

export interface ObservedSubmission extends RecordableSubmission {
  readonly file: string;
  readonly exports: readonly string[];
}

/**
 * Reruns a failure to see what the submission does. The path also has the call or event with the number `requested`.
 * Returns undefined if the failure doesn't recur.
 */
export async function observeFailure(
  { failure, reproduce }: Pick<FailedTest, 'failure' | 'reproduce'>,
  submission: ObservedSubmission,
  requested?: number,
): Promise<LineFindings | undefined> {
  const { statements, exports } = submission;
  const recorded = await RecordedCase.open(submission, reproduce, failure.rows !== undefined);
  if (recorded?.rerun.outcome.failure === undefined) return undefined;
  const { reached, lostReplies, failedCall } = recorded.rerun;
  const path = await findPath(recorded, failure, statements, exports);
  const extra = requested === undefined ? undefined : await pathAt(recorded, requested);
  // Supplied code also replies, and those replies are not the submission's.
  const [lostReply] = lostReplies.flatMap((id) => locate(REPLY_CALL, statements[id], submission) ?? []);
  // The error of a call that fails later has no line of the submission in its stack.
  const location =
    failure.error && !failure.location ? locate(ASYNC_CALL, statements[failedCall ?? -1], submission) : undefined;
  const linesRun = reached.flatMap((id) => (statements[id]?.kind === 'entry' ? [] : linesOf(statements[id])));
  return {
    ...(path && { path: { ...path, ...(extra && { requested: extra }) } }),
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
