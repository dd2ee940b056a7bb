import { isEndlessLoop } from '../harness/cluster/code-error.ts';
import type { Caveat } from '../harness/cluster/hosted-node.ts';
import type { MonitoredCodeHost } from '../harness/suite/monitored-code-host.ts';
import type { FailedOutcome } from './failure.ts';

/** Starts a failure's description with what the submission did that the task doesn't support. */
export function withCaveat({ verdict, failure }: FailedOutcome, caveat: Caveat | undefined): FailedOutcome {
  if (caveat === undefined || failure.finding === 'NOT-WRITTEN') return { verdict, failure };
  // A summary with a caveat is no longer neutral, so it becomes the headline.
  const { isSummaryNeutral: _, ...rest } = failure;
  const { summary, violation } = failure;
  const { text } = caveat;
  return {
    verdict,
    failure: {
      ...(violation === undefined ? rest : { ...failure, violation: `${text} ${violation}` }),
      summary: summary.includes(text) ? text : `${text} ${summary}`,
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
