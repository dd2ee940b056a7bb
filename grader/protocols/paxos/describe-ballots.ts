import { formatList } from '../../base/text/format-list.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import { Broken } from '../../harness/trace/checker.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { sendsIn } from '../../harness/trace/typed-events.ts';
import { agreement } from './checkers/agreement.ts';
import type { PaxosTypes } from './trace-types.ts';

/** Summarizes the ballots of a run that makes no progress. Returns undefined unless there were several. */
export function describeBallots(events: readonly TraceEvent[]): string | undefined {
  const prepares = sendsIn<PaxosTypes>(events).flatMap(({ node, at, effect: { message } }) =>
    message.type === 'prepare' ? [{ node, at, ballot: canonicalText(message.n) }] : [],
  );
  const count = new Set(prepares.map(({ ballot }) => ballot)).size;
  if (count < 2) return undefined;
  const proposers = formatList([...new Set(prepares.map(({ node }) => node))].sort());
  const ms = (events.at(-1)?.at ?? 0) - (prepares[0]?.at ?? 0);
  const outcome = isAnyChosen(events) ? 'a value was chosen' : 'no ballot was accepted by a majority';
  return `${proposers} started ${count} ballots in ${ms} ms, and ${outcome}`;
}

function isAnyChosen(events: readonly TraceEvent[]): boolean {
  let state = agreement.start;
  for (const event of events) {
    const next = agreement.step(state, event);
    if (!(next instanceof Broken)) state = next;
  }
  return state.chosen !== null;
}
