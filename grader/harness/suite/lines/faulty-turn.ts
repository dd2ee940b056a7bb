import { isEqual } from '../../kernel/plain.ts';
import type { NodeId } from '../../node/node.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { formatterOf } from '../../transcript/describe.ts';
import { formatTrigger, isCounted } from '../../transcript/transcript.ts';
import type { RerunOutcome } from '../cause/trials.ts';
import type { Failure } from '../outcome.ts';

/** The call of a table row, or the event of one node in a cluster run, during which the submission goes wrong. */
export interface FaultyTurn {
  readonly node?: NodeId;
  /** Counted from 1. A node's start belongs to turn 0. */
  readonly turn: number;
  /** In a cluster run, the event number of each of the node's turns. */
  readonly eventNumbers?: readonly number[];
}

/**
 * Finds the faulty turn: where the code threw, else where it differs from the reference, else where `repaired` (a
 * passing rerun) first behaves differently. Returns undefined if none of these is known.
 */
export function findFaultyTurn(
  { cause }: Failure,
  { run, steps }: RerunOutcome,
  repaired: RerunOutcome | undefined,
): FaultyTurn | undefined {
  if (!run) {
    const turn = (
      steps.findLast((step) => step.event === cause?.event && step.function === cause.function) ??
      steps.findLast((step) => step.function === cause?.function) ??
      steps.at(-1)
    )?.callNumber;
    return turn === undefined ? undefined : { turn };
  }
  // No single event of a storm or livelock is at fault.
  if (run.ceiling) return undefined;
  const events = run.trace.events.slice(0, run.broken?.step);
  if (run.error) {
    const before = turnAt(events, run.error.node);
    // The event whose handler threw is not in the trace.
    const startsTurn = !['start', 'durable'].includes(run.error.event?.kind ?? 'reply');
    const eventNumbers = [...before.eventNumbers, events.filter(isCounted).length + 1];
    return startsTurn ? { node: before.node, turn: before.turn + 1, eventNumbers } : before;
  }
  const matches = events.filter((one) => one.kind === 'step' && formatTrigger(one.node, one.event) === cause?.event);
  const other = repaired?.run?.trace.events;
  const divergence = other && events.find((event, i) => !isEqual(visiblePart(event), visiblePart(other[i])));
  const event = matches.length === 1 ? matches[0] : (lastStepUpTo(events, divergence, other) ?? matches.at(-1));
  return event && 'node' in event ? turnAt(events.slice(0, events.indexOf(event) + 1), event.node) : undefined;
}

/** Returns the step to which a divergence belongs: if either run has an extra effect there, the preceding one. */
function lastStepUpTo(
  events: readonly TraceEvent[],
  divergence: TraceEvent | undefined,
  other: readonly TraceEvent[] = [],
): TraceEvent | undefined {
  if (!divergence) return undefined;
  const index = events.indexOf(divergence);
  const effect = [divergence, other[index]].find((one) => one?.kind === 'leave');
  if (effect) return events.slice(0, index).findLast((one) => one.kind === 'step' && one.node === effect.node);
  // A timer that only the other run has set fires here.
  const counterpart = other[index];
  if (counterpart?.kind !== 'step') return undefined;
  return events.slice(0, index + 1).findLast((one) => one.kind === 'step' && one.node === counterpart.node);
}

/** Removes a step's private state, which an intervention may change long before that matters. */
function visiblePart(event: TraceEvent | undefined): unknown {
  if (event?.kind !== 'step') return event;
  const { freeFields } = formatterOf(event.before);
  const fields = event.changed.filter((field) => !freeFields.includes(field));
  return [event.node, event.event, fields.map((field) => [field, event.after[field]])];
}

function turnAt(events: readonly TraceEvent[], node: NodeId): Required<FaultyTurn> {
  const eventNumbers = events
    .filter(isCounted)
    .flatMap((event, i) => (event.kind === 'step' && event.node === node ? [i + 1] : []));
  return { node, turn: eventNumbers.length, eventNumbers };
}
