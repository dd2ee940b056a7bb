import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { Caveat } from '../../cluster/hosted-node.ts';
import { InvariantError } from '../../kernel/invariant.ts';
import type { MonitoredCodeHost } from '../monitored-code-host.ts';
import type { Failure, TestVerdict } from '../outcome.ts';
import { RowCheckError } from '../test-failure.ts';

export interface FailedOutcome {
  readonly verdict: TestVerdict;
  readonly failure: Failure;
}

/** Starts a failure's description with what the submission did that the task doesn't support. */
export function withCaveat({ verdict, failure }: FailedOutcome, caveat: Caveat | undefined): FailedOutcome {
  if (caveat === undefined || failure.finding === 'NOT-WRITTEN') return { verdict, failure };
  const { summary, violation } = failure;
  const { text } = caveat;
  return {
    verdict,
    failure: {
      ...failure,
      summary: summary.includes(text) ? text : `${text} ${summary}`,
      ...(violation !== undefined && { violation: `${text} ${violation}` }),
      ...(caveat.asyncFunction !== undefined && { asyncFunction: caveat.asyncFunction }),
      ...(caveat.function !== undefined && { cause: { function: caveat.function, isAlone: true } }),
    },
  };
}

/** Adds the pending call to a timeout's summary, since a killed process can't report it. */
export function withPendingCall({ verdict, failure }: FailedOutcome, host: MonitoredCodeHost): FailedOutcome {
  const detail = verdict === 'timeout' && !isEndlessLoop(failure) ? host.describePendingCall() : undefined;
  return {
    verdict,
    failure: detail === undefined ? failure : { ...failure, summary: `${failure.summary} ${detail}.` },
  };
}

/** Describes an error that the suite or the harness has thrown. */
export function toGraderError(thrown: unknown): FailedOutcome {
  const [error, place] = thrown instanceof RowCheckError ? [thrown.cause, ` in the row “${thrown.row}”`] : [thrown, ''];
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const culprit = error instanceof InvariantError ? 'grader' : 'hidden suite';
  return { verdict: 'grader-error', failure: { summary: `The ${culprit} itself failed${place}: ${text}` } };
}
