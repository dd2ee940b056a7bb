import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import type { Run } from '../../harness/cluster/simulation.ts';
import { formatTrigger } from '../transcript/describe-event.ts';
import { toStepRecords } from './compare-steps.ts';
import type { StepRecord } from './step-record.ts';
import type { Reproducer } from './trials.ts';

/**
 * Returns a function that reruns a failing run, for the search for the faulty function. `play` must replay the run on
 * nodes created by `open`.
 */
export function repeatRun(play: (open: OpenNode) => Promise<Run>): Reproducer {
  return async (host) => {
    // Instance 0 is the primary copy of the submission's module.
    const run = await play((init) => host.openNode(0, init));
    const failure = failureKeyOf(run);
    let steps: readonly StepRecord[] | undefined;
    return {
      run,
      // Computed lazily, because most reruns need only the verdict.
      get steps() {
        return (steps ??= toStepRecords(run.trace.events));
      },
      ...(failure !== undefined && { failure }),
      isError: (run.error ?? run.exceeded) !== undefined,
      ...(run.broken?.isInvariant && { breaksInvariant: true }),
    };
  };
}

/**
 * Returns a key that is equal for equivalent failures: a violated rule (`broken`), an error or an exceeded limit
 * (`exceeded`). Errors are identified by node and event, since their messages vary.
 */
function failureKeyOf({ broken, error, exceeded, trace }: Run): string | undefined {
  if (broken) return broken.rule.id;
  if (error)
    return (
      error.fault.finding ??
      `an error of ${error.node} after ${trace.events.length} events, at ${error.event ? formatTrigger(error.node, error.event) : 'a reply'}`
    );
  return exceeded?.kind;
}
