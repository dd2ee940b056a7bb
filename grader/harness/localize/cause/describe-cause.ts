import type { Breakpoint } from '../../cluster/calls.ts';
import { adapterOf } from '../../transcript/describe.ts';
import { formatTrigger } from '../../transcript/describe-event.ts';
import type { Cause } from '../findings.ts';
import type { StepDifference } from './compare-steps.ts';
import { describeSuspiciousOrder } from './action-order.ts';
import { numberInFailedRun } from '../faulty-event.ts';
import type { RerunOutcome, TrialResult } from './trials.ts';
import type { TrialCall } from './trial-code-host.ts';
import { eventKeyOf } from '../../trace/event-key.ts';

export interface CauseSearchResult {
  readonly cause: Cause;
  readonly faultyEvent?: number;
  /** The call at which the debugger should break. */
  readonly stopBefore?: Breakpoint;
}

/** Describes the call that caused `failed`, given a trial that recorded the call's actions. */
export function describeFaultyCall(
  failed: RerunOutcome,
  call: TrialCall,
  { outcome, actions }: TrialResult,
  difference: StepDifference | undefined,
): CauseSearchResult {
  const { after = {} } = outcome.steps.findLast(({ node }) => node === call.during?.node) ?? {};
  const order = describeSuspiciousOrder(actions, adapterOf(after));
  // An async call can go wrong at a later step than its first.
  const { node, stepNumber } = (difference?.stepNumber === undefined ? call.during : difference) ?? {};
  const eventNumber =
    failed.run && outcome.run && node !== undefined && stepNumber !== undefined
      ? numberInFailedRun(failed.run, outcome.run, node, stepNumber)
      : undefined;
  const cause = {
    ...buildCause(call, outcome, difference),
    ...(eventNumber !== undefined && { eventNumber }),
    ...(order && { order }),
  };
  // Calls are numbered only for `grade debug`, which pauses at exactly this one.
  return { cause, ...(call.number !== undefined && { stopBefore: { call: call.number, isExact: true } }) };
}

/** Builds a `Cause`. An effect emitted after a write is attributed to the event whose handler produced it. */
export function buildCause(
  { function: name, during }: TrialCall,
  outcome: RerunOutcome,
  difference: StepDifference | undefined,
): Cause {
  const event = during && formatTrigger(during.node, during.event);
  // Calls in a table-driven test match no trace event, so they get no node or event.
  if (!difference)
    return {
      ...(during &&
        outcome.steps.some((step) => step.event === event) && {
          node: during.node,
          event,
          eventKey: eventKeyOf(during.event),
        }),
      function: name,
    };
  return {
    ...toCauseFields(difference),
    // The runs differ at a completed write, so report the event whose handler started that write.
    ...(difference.of === 'write' && during && { event, eventKey: eventKeyOf(during.event) }),
    function: name,
  };
}

/** Drops the fields that only the search for the faulty call needs. */
export function toCauseFields({
  of: _of,
  stepNumber: _stepNumber,
  otherDoesLess: _otherDoesLess,
  ...fields
}: StepDifference): Omit<StepDifference, 'of' | 'stepNumber' | 'otherDoesLess'> {
  return fields;
}
