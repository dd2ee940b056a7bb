import { isClient } from '../../harness/node/node.ts';
import type { Accept, Accepted, Nack, Prepare, PromiseReply } from '../../protocols/paxos/messages.ts';
import {
  freshAcceptor,
  freshProposer,
  paxosDurableFields,
  type AcceptorState,
  type Ballot,
  type ProposerState,
} from '../../protocols/paxos/state.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { TraceBuilder, type StateShape } from './trace-builder.ts';

type PaxosNodeState = AcceptorState & ProposerState;

const paxosShape: StateShape<PaxosNodeState> = {
  stateOf: (node, fields) => ({ ...(isClient(node) ? freshProposer() : freshAcceptor()), ...fields }),
  diskOf: (state): StateCopy =>
    Object.fromEntries(paxosDurableFields.flatMap((field) => (field in state ? [[field, state[field]]] : []))),
};

/** Starts a trace with three acceptors and two proposers. */
export function paxosTraceBuilder(
  start: Readonly<Record<string, Partial<PaxosNodeState>>> = {},
): TraceBuilder<PaxosNodeState> {
  return new TraceBuilder<PaxosNodeState>({ S1: {}, S2: {}, S3: {}, C1: {}, C2: {}, ...start }, paxosShape);
}

export const ballot = (round: number, id = 'C1'): Ballot => ({ round, id });

export const prepare = (n: Ballot): Prepare => ({ type: 'prepare', n });
export const accept = (n: Ballot, v: Plain = 'a'): Accept => ({ type: 'accept', n, v });
export const promise = (n: Ballot, acceptedN: Ballot | null = null, acceptedV: Plain = null): PromiseReply => ({
  type: 'promise',
  n,
  acceptedN,
  acceptedV,
});
export const accepted = (n: Ballot, v: Plain = 'a'): Accepted => ({ type: 'accepted', n, v });
export const nack = (n: Ballot, promised: Ballot): Nack => ({ type: 'nack', n, promised });

/** The state of an acceptor that has accepted `v` in ballot `n`. */
export const acceptedState = (n: Ballot, v: Plain = 'a'): Partial<AcceptorState> => ({
  promised: n,
  acceptedN: n,
  acceptedV: v,
});
