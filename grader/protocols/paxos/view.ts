import { formatList } from '../../base/text/grammar.ts';
import { frozenCopy, canonicalText } from '../../harness/kernel/plain.ts';
import { defineView } from '../../harness/protocol/define.ts';
import { Broken } from '../../harness/trace/checker.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { sendsIn } from '../../harness/trace/typed-events.ts';
import { agreement } from './checkers/agreement.ts';
import type { Propose, ProposeReply } from './messages.ts';
import type { PaxosTypes } from './trace-types.ts';

/**
 * Defines progress for simulations of single-decree Paxos: every proposer must eventually learn the chosen value. There
 * is no leader, and acceptors need not catch up.
 */
export const paxosView = defineView<PaxosTypes, unknown, Partial<ProposeReply> | undefined>({
  leader: (): undefined => undefined,
  // `holds`, `isOf`, `lastRequest` and `explainLack` check that a final request reaches every server's log. There is no
  // log here, so they are stubs.
  holds: (): boolean => true,
  isOf: (): boolean => false,
  lastRequest: null,
  // Every proposer must complete this operation at the end of a run.
  lastOperations: [frozenCopy({ propose: 'last' } satisfies Propose)],
  isSuccess: (answer: Partial<ProposeReply> | undefined): boolean => answer?.chosen !== undefined,
  // The network may also duplicate the messages of proposers, which are client nodes.
  doublesClients: true,
  explainLack: (): string => '',
  whereIs: (_request: unknown, _servers: unknown, events: readonly TraceEvent[]): string | undefined =>
    describeBallots(events),
  describeStorm: describeBallots,
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    statement:
      'A proposer that can reach a majority of the acceptors, and has no rival, eventually learns a chosen value',
    source: 'Paxos Made Simple §2.4',
  },
});

/** Summarizes the ballots of a run that makes no progress. Returns undefined unless there were several. */
function describeBallots(events: readonly TraceEvent[]): string | undefined {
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
