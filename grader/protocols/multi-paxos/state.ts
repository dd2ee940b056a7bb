import type { NodeId, RequestId } from '../../harness/node/node.ts';
import type { Ballot } from '../paxos/state.ts';
import type { Command, Machine } from '../raft/state.ts';

/** The number of a Paxos instance, from 1. Replicas execute the chosen commands in slot order. Paxos Made Simple §3. */
export type Slot = number;

/** The ballot and value that an acceptor last accepted in a slot. */
export interface Vote {
  readonly n: Ballot;
  readonly v: Command;
}

/** A vote with its slot, as reported in a promise. */
export interface SlotVote extends Vote {
  readonly slot: Slot;
}

/** A client request that this server has not answered yet. */
export interface WaitingClient {
  readonly command: Command;
  readonly request: RequestId;
}

/** The state of a replica (S1, S2, ...), which acts as proposer, acceptor and learner for every slot. */
export interface ReplicaState {
  // Persistent: on disk as of the last finished persist().

  /** The highest ballot promised or accepted, shared by all slots. Initially null. */
  promised: Ballot | null;
  /** The latest vote in each slot. */
  accepted: Record<Slot, Vote>;

  // Volatile: lost in a crash.

  /** `leader` once a majority has promised `ballot`, until this server sees a higher ballot. */
  role: 'follower' | 'candidate' | 'leader';
  /** The ballot of this server's prepare and accept requests. Null at a follower. */
  ballot: Ballot | null;
  /** The first slot that the promises cover. */
  fromSlot: Slot;
  /** The promises for `ballot` by server, including this one. Store any plain data. */
  promises: Record<NodeId, unknown>;
  /** The slot of the next new command. */
  nextSlot: Slot;
  /** The acceptances under `ballot`, by slot. Store any plain data. */
  votes: Record<Slot, unknown>;
  /** For each slot, the value that is known to be chosen. */
  chosen: Record<Slot, Command>;
  /** The last slot that was applied to the state machine. */
  lastApplied: Slot;
  /** Task 4's state machine. */
  machine: Machine;
  /** Client sessions for detecting duplicate requests; part of the replicated state. Store any plain data. */
  sessions: Record<string, unknown>;
  /** Unanswered client requests. Maintained by the harness. */
  waiting: WaitingClient[];
  /** The presumed leader. Maintained by the harness. */
  leaderId: NodeId | null;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

export const multiPaxosDurableFields = ['promised', 'accepted'] as const;

export function freshReplica(machine: Machine): ReplicaState {
  return {
    promised: null,
    accepted: {},
    role: 'follower',
    ballot: null,
    fromSlot: 1,
    promises: {},
    nextSlot: 1,
    votes: {},
    chosen: {},
    lastApplied: 0,
    machine,
    sessions: {},
    waiting: [],
    leaderId: null,
    own: {},
  };
}
