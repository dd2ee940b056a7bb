import { explainHistory } from '../harness/checkers/linearizability/explain.ts';
import { failedIn, operationsIn } from '../harness/checkers/linearizability/history.ts';
import type { Run } from '../harness/cluster/simulation.ts';
import type { RunFailure } from '../harness/protocol/presentation.ts';
import { presentationOfTrace } from '../harness/protocol/registry.ts';
import type { FailedRunCase, FailedSimulation } from '../harness/suite/failed-case.ts';
import { isMinimal, isUnmetExpectation } from '../harness/suite/failed-run.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { explainStall, type Stall } from './explain-stall.ts';
import { withExplanation, type DescribedRun, type Failure } from './failure.ts';
import { storyOf } from './story/key-events.ts';
import type { EventLog } from './transcript/event-log.ts';
import { summarizeRun, summarizeStall } from './transcript/narrate.ts';
import { BRIEF_TRACE_LENGTH_MAX, encodeTraceTail } from './transcript/trace-tail.ts';
import { wrongFactOf } from './wrong-fact-of.ts';

/** How many lines of a shrunk run are shown in detail; normally enough for all of it. */
const SHRUNK_LINES = 150;

/**
 * Adds to a run's failure what the run shows. Selecting the key events costs about as much as the run, so `mayReport`
 * decides whether the failure gets a story.
 */
export async function describeRun(
  facts: Failure,
  { run, origin }: FailedRunCase | FailedSimulation,
  mayReport: (failure: Failure) => boolean,
): Promise<Failure> {
  const events = run.trace.events.slice(0, run.broken?.step);
  const stall = explainStall(run);
  const wrong = wrongFactOf(run, stall);
  const history = facts.rule?.id === 'LIN' && (await explainHistory(operationsIn(events), failedIn(events)));
  const failure = withExplanation(facts, {
    ...(wrong && { wrong }),
    ...laterCodeOf(events, runFailureOf(run)),
    eventLog: eventLogOf(run, events, isMinimal(origin), stall),
    ...(stall && { stalledState: stall.lines }),
    ...(history && { history }),
  });
  return mayReport(failure)
    ? withExplanation(failure, { ...storyOf(run, failure.eventLog), trace: encodeTraceTail(events) })
    : withExplanation(failure, { trace: encodeTraceTail(events, BRIEF_TRACE_LENGTH_MAX) });
}

function runFailureOf({ error, broken }: Run): RunFailure {
  if (error) return { kind: 'throw', node: error.node, event: error.event ?? undefined };
  if (!broken) return { kind: 'limit' };
  return { kind: broken.isInvariant ? 'violation' : 'stall', rule: broken.rule.id, nodes: broken.violation.nodes };
}

export function laterCodeOf(events: readonly TraceEvent[], failure: RunFailure): Pick<DescribedRun, 'laterCode'> {
  const laterCode = presentationOfTrace(events).findLaterCode?.(events, failure);
  return laterCode ? { laterCode } : {};
}

function eventLogOf(run: Run, events: readonly TraceEvent[], isShort: boolean, stall: Stall | undefined): EventLog {
  const nodes = [...new Set([...(run.broken?.violation.nodes ?? []), ...(stall ? [stall.node] : [])])];
  if (isUnmetExpectation(run) && nodes.length > 0) return summarizeStall(events, nodes);
  return isShort ? summarizeRun(events, SHRUNK_LINES) : summarizeRun(events);
}
