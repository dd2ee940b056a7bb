import { endSentence } from '../../base/text/end-sentence.ts';
import type { Run } from '../cluster/simulation.ts';
import { defined } from '../kernel/invariant.ts';
import { nodeFactoryOf } from '../protocol/registry.ts';
import { isNumberedEvent, isNumberedNodeEvent } from '../trace/numbered-events.ts';
import { describeExceededLimit } from './exceeded-limit.ts';
import type { FailedRunCase, FailedSimulation, RunOrigin } from './failed-case.ts';
import type { CommonRunFacts, StallFacts, ViolationFacts } from './failure-facts.ts';
import { TestFailure, failureOfFault } from './test-failure.ts';

/** Returns the failure that ends the test. `part` is the submission's. */
export function failureOfRun(failedCase: FailedRunCase | FailedSimulation, part: string): TestFailure {
  const { run } = failedCase;
  const { runSetup, culprits = [], ...origin } = failedCase.origin;
  const { broken, error, exceeded } = run;
  // The run may have continued after the failure, so it has saved the breakpoint.
  const stopBefore = broken?.stopBefore ?? error?.stopBefore;
  const facts = {
    ...origin,
    servers: run.servers.length,
    events: countEvents(run),
    ...(culprits.length > 0 && { culprits }),
    ...(stopBefore && { stopBefore }),
    // A storm's schedule takes megabytes. Its seed still replays it.
    ...(runSetup && (isMinimal(failedCase.origin) || !exceeded) && { playable: { runSetup, schedule: run.schedule } }),
  };
  if (error) {
    const { node, event, fault, output } = error;
    const during = `${origin.during}; ${node} was handling ${event?.kind ?? 'a reply'}`;
    return failureOfFault(
      fault,
      { kind: 'throw', ...facts, during, wrong: { kind: 'throw', node } },
      output,
      failedCase,
    );
  }
  if (broken) return new TestFailure('fail', brokenRuleFacts(broken, facts), failedCase);
  const { view } = nodeFactoryOf(part);
  const limit = describeExceededLimit(defined(exceeded, 'the reason for a failed run'), run.trace.events, view);
  return new TestFailure('learner-error', { kind: 'limit', ...facts, ...limit }, failedCase);
}

function brokenRuleFacts(
  { rule, violation, isInvariant }: NonNullable<Run['broken']>,
  run: Omit<CommonRunFacts, 'summary'>,
): ViolationFacts | StallFacts {
  const { summary, nodes, offendingEntry, got, expected } = violation;
  const facts = {
    ...run,
    rule,
    violation: summary,
    nodes,
    ...(offendingEntry && { offendingEntry }),
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
  };
  return isInvariant
    ? {
        kind: 'violation',
        ...facts,
        summary: `Broken at event ${run.events}: ${endSentence(summary)}`,
        event: run.events,
      }
    : { kind: 'stall', ...facts, summary: `${rule.name}: ${endSentence(summary)}` };
}

/** Whether the run was shrunk, or is the model checker's shortest. */
export function isMinimal({ shrunkFrom, states }: RunOrigin): boolean {
  return shrunkFrom !== undefined || states !== undefined;
}

/** Whether an expectation went unmet, as opposed to an invariant being violated. */
export function isUnmetExpectation({ broken }: Run): boolean {
  return broken !== undefined && !broken.isInvariant;
}

/**
 * Counts the numbered events up to the failure. An event whose handler threw is missing from the trace, so it is added.
 */
export function countEvents({ trace, broken, error }: Run): number {
  const failedAt = error?.event && isNumberedNodeEvent(error.event) ? 1 : 0;
  return trace.events.slice(0, broken?.step).filter(isNumberedEvent).length + failedAt;
}
