import type { Breakpoint } from '../../harness/cluster/calls.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { formatTrigger } from '../transcript/describe-event.ts';
import type { Cause } from '../findings.ts';
import type { StepDifference } from './compare-steps.ts';
import { describeSuspiciousOrder } from './action-order.ts';
import { numberInFailedRun } from '../faulty-event.ts';
import type { RerunOutcome, TrialResult } from './trials.ts';
import { isSameCall, type TrialCall } from './trial-code-host.ts';
import { eventKeyOf } from '../../harness/trace/event-key.ts';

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
  { outcome, actions, calls }: TrialResult,
  difference: StepDifference | undefined,
): CauseSearchResult {
  const { after = {} } = outcome.steps.findLast(({ node }) => node === call.during?.node) ?? {};
  const order = describeSuspiciousOrder(actions, adapterOf(after));
  const numberOf = ({ node, stepNumber }: Pick<StepDifference, 'node' | 'stepNumber'> = {}): number | undefined =>
    failed.run && outcome.run && node !== undefined && stepNumber !== undefined
      ? numberInFailedRun(failed.run, outcome.run, node, stepNumber)
      : undefined;
  // The difference may show at a later step than the call's first.
  const eventNumber = numberOf(difference?.stepNumber === undefined ? call.during : difference);
  const turnOf = ({ during, rowCall }: TrialCall): number | undefined => (outcome.run ? numberOf(during) : rowCall);
  const number = turnOf(call);
  const at = calls.findIndex((other) => isSameCall(other, call));
  const earlier = calls
    .slice(0, at)
    .filter((one) => one.function === call.function && one.during?.node === call.during?.node);
  // A completed write counts as its node's last event.
  const nth = earlier.length - earlier.findLastIndex((one) => turnOf(one) !== number);
  const cause = {
    ...buildCause(call, outcome, difference),
    ...(eventNumber !== undefined && { eventNumber }),
    ...(number !== undefined && { call: { number, nth } }),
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
