import { decode, type Json } from '../../../harness/kernel/json.ts';
import { frozenCopy } from '../../../harness/kernel/plain.ts';
import { spansOperation } from '../../../explain/faulty-event.ts';
import type { Failure } from '../../../explain/failure.ts';
import type { RunEnding } from '../../../explain/run-transcript.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { withReliableCause } from '../../../grading/results/reliable-cause.ts';
import type { Cause } from '../../../grading/results/model.ts';
import { storedHeadlineOf } from '../views/failure/headline.ts';
import { withLine, faultMarkOf, type FaultMark } from '../views/failure/fault-place.ts';
import type { Diagram, FaultyCall, DiagramRow } from '../../../explain/diagram/diagram.ts';
import { diagramEndingOf } from './diagram-ending.ts';
import { drawRun } from '../../../explain/diagram/draw-run.ts';
import { escapeDeep } from './escape-deep.ts';
import { ValueNames } from '../../../explain/diagram/value-names.ts';
import '../../../protocols/index.ts';

type Fault = Pick<Failure, 'faultyEvent' | 'cause' | 'place' | 'path' | 'valueNames'>;

/**
 * Returns the sequence diagram of a failing run (only its end, if it is long), or null if the failure has no trace, as
 * in a table test. `taskCause` is the function found at fault for the task as a whole.
 */
export function diagramOf(failure: Failure, taskCause?: Cause): Diagram | null {
  const { trace, rule, got, expected, nodes = [], kind, history, offendingEntry } = failure;
  // A linearizability violation involves every client in the history shown.
  const involved = [...nodes, ...(history?.shown.map(({ client }) => client) ?? [])];
  const ending = {
    summary: storedHeadlineOf({ verdict: 'fail', failure }),
    ...(rule && { rule }),
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
    nodes: involved,
    ...(offendingEntry && { offendingEntry }),
    isEvent: kind === 'violation',
  };
  return diagramOfTranscript({ trace, ending }, withReliableCause(failure, taskCause));
}

/**
 * Returns the diagram of a run's transcript, marking the faulty event if `fault` is given. Returns null if drawing fails,
 * because submissions can put anything in states and messages, and that must not break the report.
 */
export function diagramOfTranscript(
  { trace, ending }: { readonly trace?: Json | undefined; readonly ending?: RunEnding },
  fault?: Fault,
): Diagram | null {
  try {
    return trace === undefined ? null : diagramOfEvents(decodeEvents(trace), ending, fault);
  } catch {
    return null;
  }
}

/** Draws a whole trace, or the tail of one. Returns null if it has no beginning. */
export function diagramOfEvents(events: readonly TraceEvent[], ending?: RunEnding, fault?: Fault): Diagram | null {
  if (events[0]?.kind !== 'begin') return null;
  const names = new ValueNames(events, fault?.valueNames);
  const drawn = drawRun(events, names);
  const { firstRow: _firstRow, firstArrow: _firstArrow, lastRowByNode: _lastRowByNode, ...run } = drawn;
  const faultyCall = ending && fault && locateFault(run.rows, fault, names);
  return escapeDeep({
    ...run,
    ending: ending ? diagramEndingOf(ending, drawn, names, events.at(-1)) : null,
    ...(faultyCall && { fault: faultyCall }),
  });
}

/** Finds the row of the faulty event. The end of a long run may not include it. */
function locateFault(rows: readonly DiagramRow[], fault: Fault, { rename }: ValueNames): FaultyCall | undefined {
  const mark = faultMarkOf(fault) ?? markOfCause(fault);
  const row = mark ? rows.findIndex(({ number }) => number === mark.event) : -1;
  if (!mark || row < 0) return undefined;
  const { place } = fault;
  // The place may be a slip in another function than the cause's.
  const cause = place?.function === undefined || place.function === mark.cause?.function ? mark.cause : undefined;
  const { did, should } = cause ?? {};
  return {
    row,
    place: describePlace(fault, cause) ?? `event ${mark.event}`,
    ...(did !== undefined && { did: rename(did) }),
    ...(should !== undefined && { should: rename(should) }),
  };
}

/** Only a place proves a line. A cause's `line` is its function's header. */
function describePlace(fault: Fault, cause: Cause | undefined): string | undefined {
  const { function: name = cause?.function, node = cause?.node, line } = fault.place ?? {};
  if (name === undefined) return line === undefined ? undefined : `line ${line}`;
  return [
    withLine(name, line),
    ...(node === undefined ? [] : [`at ${node}`]),
    ...(fault.place?.readsEarlierData ? ['or an earlier call whose data it reads'] : []),
  ].join(', ');
}

/** Only the counterexample is rerun to find its `faultyEvent`. Another failure has only the event of its cause. */
function markOfCause({ cause, place }: Fault): FaultMark | undefined {
  // A result with a place has a `faultyEvent` if one is proven.
  if (place || cause?.isDoubtful || spansOperation(cause)) return undefined;
  return cause?.event !== undefined && cause.eventNumber !== undefined
    ? { event: cause.eventNumber, cause }
    : undefined;
}

/**
 * Decodes a trace and restores structural sharing between each step's states, because changes are detected by identity.
 */
function decodeEvents(trace: Json): readonly TraceEvent[] {
  const events = decode(trace) as readonly TraceEvent[];
  return events.map((event) =>
    event.kind === 'step' ? { ...event, after: frozenCopy(event.after, event.before) } : event,
  );
}
