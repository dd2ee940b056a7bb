import type { OpenNode } from '../../cluster/held-node.ts';
import type { Run } from '../../cluster/simulation.ts';
import { tellCause } from '../../telling/transcript.ts';
import { deedsIn } from './deeds.ts';
import type { Again } from './trials.ts';

/** Makes a failing run again: `play` does it with the nodes that it is given. */
export function repeatRun(play: (open: OpenNode) => Promise<Run>): Again {
  return async (holder) => {
    const run = await play((birth) => holder.openNode(0, birth));
    const failure = failureOf(run);
    return {
      deeds: deedsIn(run.trace.events),
      ...(failure !== undefined && { failure }),
      isError: (run.error ?? run.ceiling) !== undefined,
      ...(run.broken?.isInvariant && { breaksInvariant: true }),
    };
  };
}

/** Code that can't go on may say so in many ways; what counts is who it was, and at which event. */
function failureOf({ broken, error, ceiling, trace }: Run): string | undefined {
  if (broken) return broken.rule.id;
  if (error)
    return (
      error.fault.finding ??
      `an error of ${error.node} after ${trace.events.length} events, at ${error.event ? tellCause(error.node, error.event) : 'a reply'}`
    );
  return ceiling?.ceiling;
}
