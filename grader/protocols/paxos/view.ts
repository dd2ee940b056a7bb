import type { Propose, ProposeReply } from './messages.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { defineView } from '../../harness/protocol/define.ts';
import { describeBallots } from './describe-ballots.ts';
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
