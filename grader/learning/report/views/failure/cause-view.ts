import { escapeText } from '../../../../base/text/escape.ts';
import type { Cause } from '../../../../grading/results/model.ts';
import type { Fact } from './failure-view.ts';
import { withLine } from './fault-place.ts';
import { FAULT_LABEL } from '../shared-texts.ts';

/** The function at fault, with its actual and expected behaviour. */
export interface CauseView {
  /** The words before `place`. */
  readonly lead: string;
  /** Such as `onAppendEntries (line 42), at S2`. */
  readonly place: string;
  readonly facts: readonly Fact[];
}

/**
 * Builds the view model of a faulty call: `did` and `should` are its actual and correct behaviour, and `order` lists
 * its actions. Also runs in the browser, so it must not use Node.js APIs.
 */
export function causeView(cause: Cause, didLabel = 'Your code'): CauseView {
  const { function: name, line, node, event, did, should, order } = cause;
  const at = node === undefined ? '' : `, at ${node}`;
  const place = `${withLine(name, line)}${at}`;
  const inOrder = order?.map((one) => withLine(one.did, one.line)).join('; ');
  const facts = [
    ['When', event],
    [didLabel, did],
    ['Correct code', should],
    ['Missing', describeMissingAction(cause)],
    ['In order', inOrder],
  ] as const;
  return {
    lead: FAULT_LABEL,
    place: escapeText(place),
    facts: facts.flatMap(([label, text]) =>
      text === undefined ? [] : [{ label, text: escapeText(text), isCode: true }],
    ),
  };
}

/** Returns a clause such as `onRequestVote does not restart the election timer`. */
function describeMissingAction({ function: name, missing }: Cause): string | undefined {
  return missing === undefined ? undefined : `${name} does not ${missing}`;
}

/** Removes the triggering event, for output that already shows it. */
export function withoutTriggerEvent({ event: _, ...cause }: Cause): Cause {
  return cause;
}
