import { loreOf } from '../../telling/describe.ts';
import { tellCause } from '../../telling/transcript.ts';
import type { Cause, Failure } from '../outcome.ts';
import type { Difference } from './deeds.ts';
import { inOrder } from './in-order.ts';
import type { Attempt, Made } from './trials.ts';
import type { MadeCall } from './trying.ts';
import { eventKeyOf } from '../../trace/event-key.ts';

export interface Found extends Pick<Failure, 'stopBefore'> {
  readonly cause: Cause;
}

/** The call at fault, as an attempt shows it in which it was watched. */
export function foundAt(call: MadeCall, { attempt, doings }: Made, difference: Difference | undefined): Found {
  const { after = {} } = attempt.deeds.findLast(({ node }) => node === call.during?.node) ?? {};
  const order = inOrder(doings, loreOf(after));
  const cause = { ...causeAt(call, attempt, difference), ...(order && { order }) };
  return { cause, ...(call.number !== undefined && { stopBefore: { call: call.number, isExact: true } }) };
}

/** What leaves only after a write is the doing of the call that asked for it. */
export function causeAt(
  { function: name, during }: MadeCall,
  attempt: Attempt,
  difference: Difference | undefined,
): Cause {
  const event = during && tellCause(during.node, during.event);
  // On a bench, a call is no event of a run.
  if (!difference)
    return {
      ...(during &&
        attempt.deeds.some((deed) => deed.event === event) && {
          node: during.node,
          event,
          eventKey: eventKeyOf(during.event),
        }),
      function: name,
    };
  return {
    ...toldOf(difference),
    ...(difference.of === 'write' && during && { event, eventKey: eventKeyOf(during.event) }),
    function: name,
  };
}

export function toldOf({ of: _of, isIdle: _isIdle, ...told }: Difference): Omit<Difference, 'of' | 'isIdle'> {
  return told;
}
