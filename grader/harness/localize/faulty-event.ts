import type { Run } from '../cluster/simulation.ts';
import { isEqual } from '../kernel/plain.ts';
import { type NodeId, isClient } from '../node/node.ts';
import type { StepEvent } from '../protocol/trace-formatter.ts';
import { eventKeyOf } from '../trace/event-key.ts';
import type { TraceEvent } from '../trace/events.ts';
import { isNumberedEvent } from '../transcript/transcript.ts';
import type { Cause } from './findings.ts';
import type { RerunOutcome } from './cause/trials.ts';

/*
 * The faulty event is decided once, here, and the result stores its number as `failure.faultyEvent`. The terminal
 * report, `grade replay` and the diagrams only read that number. A replay of the same run takes it from the last
 * grading (`results/stored-faulty-events.ts`). For stored results without the field, diagrams match the cause's text
 * (`report/diagram/legacy-faulty-event.ts`).
 */

/** The call of a table row, or the event of one node in a cluster run, during which the submission goes wrong. */
export interface FaultyTurn {
  readonly node?: NodeId;
  /** Counted from 1. A node's start belongs to turn 0. */
  readonly turn: number;
  /** In a cluster run, the event number of each of the node's turns. */
  readonly eventNumbers?: readonly number[];
  /** The event that all reports mark. Absent for a table row and for a node's first start, which has no number. */
  readonly faultyEvent?: number;
}

/** Finds the faulty turn: where the code threw, else where it differs from the reference, if either is known. */
export function findFaultyTurn(cause: Cause | undefined, outcome: RerunOutcome): FaultyTurn | undefined {
  const { run } = outcome;
  if (!run) {
    const { steps } = outcome;
    const turn = (
      steps.findLast((step) => step.event === cause?.event && step.function === cause.function) ??
      steps.findLast((step) => step.function === cause?.function) ??
      steps.at(-1)
    )?.callNumber;
    return turn === undefined ? undefined : { turn };
  }
  // No single event of a storm or livelock is at fault.
  if (run.ceiling) return undefined;
  const events = shownEventsOf(run);
  if (run.error) {
    const { node, event } = run.error;
    const before = lastTurnOf(events, node);
    if (event?.kind === 'start' || event?.kind === 'durable') return before;
    // The event whose handler threw is not in the trace.
    const number = events.filter(isNumberedEvent).length + 1;
    const eventNumbers = [...before.eventNumbers, number];
    // Without `event`, malformed data made a checker throw, and the transcript has no such number.
    return { node, turn: before.turn + 1, eventNumbers, ...(event && { faultyEvent: number }) };
  }
  const event = eventOfCause(events, cause);
  if (!event || !('node' in event)) return undefined;
  const turn = turnOf(events, event);
  const { faultyEvent: _, ...unmarked } = turn;
  return spansOperation(cause) ? unmarked : turn;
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
  if (!step)
    return failed.error?.node === node ? findFaultyTurn(undefined, { run: failed, steps: [] })?.faultyEvent : undefined;
  const events = shownEventsOf(failed);
  const steps = stepsOf(events, node);
  const isCounterpart = ({ at, event }: StepEvent): boolean =>
    at === step.at && eventKeyOf(event) === eventKeyOf(step.event);
  const counterpart =
    steps.filter(isCounterpart)[trialSteps.filter(isCounterpart).indexOf(step)] ??
    onlyOf(steps.filter(({ event }) => isEqual(event, step.event)));
  return counterpart && turnOf(events, counterpart).faultyEvent;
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

function turnOf(events: readonly TraceEvent[], event: TraceEvent & { readonly node: NodeId }): FaultyTurn {
  return lastTurnOf(events.slice(0, events.indexOf(event) + 1), event.node);
}

/** Starts and completed writes have no number, so they count as the node's preceding restart or event. */
function lastTurnOf(
  events: readonly TraceEvent[],
  node: NodeId,
): FaultyTurn & Required<Pick<FaultyTurn, 'eventNumbers'>> {
  const counted = events.filter(isNumberedEvent);
  const eventNumbers = counted.flatMap((event, i) => (event.kind === 'step' && event.node === node ? [i + 1] : []));
  const faultyEvent = counted.findLastIndex((event) => 'node' in event && event.node === node) + 1;
  return { node, turn: eventNumbers.length, eventNumbers, ...(faultyEvent > 0 && { faultyEvent }) };
}
