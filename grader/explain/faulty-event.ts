import type { Run } from '../harness/cluster/simulation.ts';
import { isEqual } from '../harness/kernel/plain.ts';
import { type NodeId, isClient } from '../harness/node/node.ts';
import type { StepEvent } from '../harness/trace/typed-events.ts';
import { eventKeyOf, isNumberedEvent, type TraceEvent } from '../harness/trace/events.ts';
import type { Cause } from './findings.ts';

/*
 * The faulty event is decided once, here, and the result stores its number as `failure.faultyEvent`. The terminal
 * report, `grade replay` and the diagrams only read that number. A replay of the same run takes it from the last
 * grading (`grading/results/stored-faulty-events.ts`).
 */

/** Returns the number of the event at which the code threw, or else differs from the reference, if either is known. */
export function findFaultyEvent(cause: Cause | undefined, run: Run | undefined): number | undefined {
  // No single event of a storm or livelock is at fault.
  if (!run || run.exceeded) return undefined;
  const events = shownEventsOf(run);
  if (run.error) {
    const { node, event } = run.error;
    if (event?.kind === 'start' || event?.kind === 'durable') return lastNumberOf(events, node);
    // The event whose handler threw is not in the trace. Without `event`, malformed data made a checker throw.
    return event ? events.filter(isNumberedEvent).length + 1 : undefined;
  }
  const event = eventOfCause(events, cause);
  return event && 'node' in event && !spansOperation(cause) ? numberOf(events, event) : undefined;
}

/** Whether the faulty call is a client's whole operation, in which no single event is known to be wrong. */
export function spansOperation(cause: Cause | undefined): boolean {
  return cause?.eventKey === 'client' && cause.did === undefined && isClient(cause.node ?? '');
}

/**
 * Returns the number, in the `failed` run, of the `stepNumber`th step that `node` took in a `trial`. The numbers of the
 * two runs can differ, because the reference's functions send other messages and set other timers.
 */
export function numberInFailedRun(failed: Run, trial: Run, node: NodeId, stepNumber: number): number | undefined {
  const trialSteps = stepsOf(trial.trace.events, node);
  const step = trialSteps[stepNumber - 1];
  // The step is missing if its handler threw.
  if (!step) return failed.error?.node === node ? findFaultyEvent(undefined, failed) : undefined;
  const events = shownEventsOf(failed);
  const steps = stepsOf(events, node);
  const isCounterpart = ({ at, event }: StepEvent): boolean =>
    at === step.at && eventKeyOf(event) === eventKeyOf(step.event);
  const counterpart =
    steps.filter(isCounterpart)[trialSteps.filter(isCounterpart).indexOf(step)] ??
    onlyOf(steps.filter(({ event }) => isEqual(event, step.event)));
  return counterpart && numberOf(events, counterpart);
}

/** A run may continue after its violation, but reports end there. */
function shownEventsOf({ trace, broken }: Run): readonly TraceEvent[] {
  return trace.events.slice(0, broken?.step);
}

function stepsOf(events: readonly TraceEvent[], node: NodeId | undefined): readonly StepEvent[] {
  return events.filter((event): event is StepEvent => event.kind === 'step' && event.node === node);
}

function onlyOf<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined;
}

function eventOfCause(events: readonly TraceEvent[], cause: Cause | undefined): TraceEvent | undefined {
  return cause?.eventNumber === undefined
    ? onlyOf(stepsOf(events, cause?.node).filter(({ event }) => eventKeyOf(event) === cause?.eventKey))
    : events.filter(isNumberedEvent)[cause.eventNumber - 1];
}

function numberOf(events: readonly TraceEvent[], event: TraceEvent & { readonly node: NodeId }): number | undefined {
  return lastNumberOf(events.slice(0, events.indexOf(event) + 1), event.node);
}

/** Starts and completed writes have no number, so they count as the node's preceding restart or event. */
function lastNumberOf(events: readonly TraceEvent[], node: NodeId): number | undefined {
  const index = events.filter(isNumberedEvent).findLastIndex((event) => 'node' in event && event.node === node);
  return index < 0 ? undefined : index + 1;
}
