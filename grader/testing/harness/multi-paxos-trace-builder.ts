import type { AcceptedSlot, AcceptSlot, PrepareSlots, PromiseSlots } from '../../protocols/multi-paxos/messages.ts';
import {
  freshReplica,
  type ReplicaState,
  type Slot,
  type SlotVote,
  type Vote,
} from '../../protocols/multi-paxos/state.ts';
import type { Ballot } from '../../protocols/paxos/state.ts';
import type { Command } from '../../protocols/raft/state.ts';
import { TraceBuilder, type StateShape } from './trace-builder.ts';

const replicaShape: StateShape<ReplicaState> = {
  stateOf: (_node, fields) => ({ ...freshReplica({}), ...fields }),
  diskOf: ({ promised, accepted }) => ({ promised, accepted }),
};

/** Starts a trace with three Multi-Paxos replicas. */
export function multiPaxosTraceBuilder(
  start: Readonly<Record<string, Partial<ReplicaState>>> = {},
): TraceBuilder<ReplicaState> {
  return new TraceBuilder<ReplicaState>({ S1: {}, S2: {}, S3: {}, ...start }, replicaShape);
}

export const ballotOf = (round: number, id = 'S1'): Ballot => ({ round, id });

export const prepareFrom = (n: Ballot, fromSlot: Slot, toSlot?: Slot): PrepareSlots => ({
  type: 'prepare',
  n,
  fromSlot,
  ...(toSlot !== undefined && { toSlot }),
});
export const promiseOf = (n: Ballot, ...accepted: readonly SlotVote[]): PromiseSlots => ({
  type: 'promise',
  n,
  accepted,
});
export const acceptIn = (n: Ballot, slot: Slot, v: Command): AcceptSlot => ({ type: 'accept', n, slot, v });
export const acceptedIn = (n: Ballot, slot: Slot): AcceptedSlot => ({ type: 'accepted', n, slot });

/** The state of a replica with this promise and these accepted values. */
export const votedState = (promised: Ballot, accepted: Readonly<Record<Slot, Vote>>): Partial<ReplicaState> => ({
  promised,
  accepted,
});
