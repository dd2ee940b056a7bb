import type { Breakpoint } from '../../harness/cluster/calls.ts';
import type { CallAction } from '../../harness/cluster/trial-data.ts';
import type { ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { eventKeyOf } from '../../harness/trace/events.ts';
import { numberInFailedRun } from '../faulty-event.ts';
import type { Cause, ReportedAction } from '../findings.ts';
import { formatTrigger } from '../transcript/describe-event.ts';
import type { StepDifference } from './compare-steps.ts';
import { isSameCall, type TrialCall } from './trial-code-host.ts';
import type { RerunOutcome, TrialResult } from './trials.ts';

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
  otherHasNaN: _otherHasNaN,
  ...fields
}: StepDifference): Omit<StepDifference, 'of' | 'stepNumber' | 'otherDoesLess' | 'otherHasNaN'> {
  return fields;
}

/** Longer sequences are too long to be a useful hint. */
const LINES_MAX = 9;

/**
 * Lists the actions of a call to a learner's function if their order may be the bug: it persisted (`write`) or sent
 * (`leave`) before changing the state, sent before persisting, or changed the state after other handlers did during its
 * wait (`meanwhile`). Otherwise returns undefined. Implementation-defined fields (`freeFields`) are ignored.
 */
export function describeSuspiciousOrder(
  actions: readonly CallAction[],
  { freeFields, value }: Pick<ProtocolAdapter, 'freeFields' | 'value'>,
): readonly ReportedAction[] | undefined {
  const visible = actions.filter((one) => !('field' in one) || !freeFields.includes(one.field));
  const comesBefore = (kind: CallAction['kind'], other: CallAction['kind']): boolean => {
    const first = visible.findIndex((one) => one.kind === kind);
    return first >= 0 && visible.findLastIndex((one) => one.kind === other) > first;
  };
  const mayBeWrong =
    comesBefore('write', 'change') ||
    comesBefore('leave', 'change') ||
    comesBefore('leave', 'write') ||
    comesBefore('meanwhile', 'change');
  // Drop a trailing wait and merge consecutive ones.
  const lines = visible.filter(
    ({ kind }, i) => kind !== 'wait' || (i < visible.length - 1 && visible[i + 1]?.kind !== 'wait'),
  );
  return mayBeWrong && lines.length <= LINES_MAX ? lines.map((one) => describeAction(one, value)) : undefined;
}

function describeAction(action: CallAction, formatField: ProtocolAdapter['value']): ReportedAction {
  if (action.kind === 'wait') return { kind: 'wait', did: 'waits' };
  if (!('field' in action)) return { kind: action.kind, did: action.says, ...(action.at && { line: action.at.line }) };
  const { kind, field, value } = action;
  return {
    kind,
    field,
    did: `${kind === 'meanwhile' ? 'meanwhile, ' : ''}${field} becomes ${formatField?.(field, value) ?? inlineValue(value ?? null)}`,
  };
}

/**
 * Describes a timer that only one of two versions of a call sets: the submission's, or the reference's. Traces don't
 * record timers, so their first visible difference comes at a later event.
 */
export function compareTimers(
  { timers: actual = [] }: TrialCall,
  { timers: expected = [] }: TrialCall,
): Required<Pick<Cause, 'did' | 'should' | 'deviations'>> | undefined {
  const missing = expected.find((name) => !actual.includes(name));
  const extra = actual.find((name) => !expected.includes(name));
  const name = missing ?? extra;
  // With both, the timers may merely have different names.
  if (name === undefined || (missing !== undefined && extra !== undefined)) return undefined;
  const [sets, doesNotSet, value] = [`starts the ${name} timer`, `does not start the ${name} timer`, { kind: 'timer' }];
  return missing === undefined
    ? { did: sets, should: doesNotSet, deviations: [{ kind: 'extra-effect', value }] }
    : {
        did: doesNotSet,
        should: sets,
        deviations: [{ kind: 'missing-effect', value, action: `start or reset the ${name} timer` }],
      };
}
