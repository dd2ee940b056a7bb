import type { Eventually } from '../../harness/node/eventually.ts';
import type { Context, NodeId } from '../../harness/node/node.ts';
import type { Nack } from '../paxos/messages.ts';
import type { From, PreparePart } from '../paxos/parts.ts';
import type { Ballot } from '../paxos/state.ts';
import type { ApplyResult, MachinePart } from '../raft/parts.ts';
import type { Command } from '../raft/state.ts';
import type { AcceptedSlot, AcceptSlot, Decide, MultiPaxosMessage, PrepareSlots, PromiseSlots } from './messages.ts';
import type { ReplicaState, Slot } from './state.ts';

/** The context passed to task 14's handlers. `peers` are the other replicas; a majority counts this replica too. */
export interface MultiPaxosContext extends Context {
  /** Compares ballots using task 11's `compareBallots`. */
  compare(a: Ballot, b: Ballot): number;
  /** Returns a ballot above `highest` that is unique to this server, using task 11's `nextBallot`. */
  nextBallot(highest: Ballot | null): Ballot;
  /** Applies a command to task 4's state machine. `index` must directly follow the last applied slot. */
  execute(machine: ReplicaState['machine'], entry: { readonly index: Slot; readonly command: Command }): ApplyResult;
  /** Records that a slot's command was applied, and sends `result` to any client waiting for it at this server. */
  apply(slot: Slot, command: unknown, result: unknown): void;
  send(to: NodeId, message: MultiPaxosMessage): void;
}

/** Task 14: one Paxos instance per slot, with one ballot shared by all slots. Paxos Made Simple §3. */
export interface ReplicaPart {
  /**
   * Called on election timeout. Starts phase 1 with a new ballot, for every slot from the first one not known to be
   * chosen.
   */
  startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Eventually<void>;
  /** Handles a prepare. Returns the reply, or undefined to stay silent or after calling `ctx.reply`. */
  onPrepare(
    state: ReplicaState,
    message: PrepareSlots,
    ctx: MultiPaxosContext,
  ): Eventually<PromiseSlots | Nack | undefined>;
  /** Handles a promise, which may be late or duplicated. Promises from a majority make this server the leader. */
  onPromise(state: ReplicaState, answer: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): Eventually<void>;
  /** Handles a client's command at the leader, which must get it chosen in some slot. */
  propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Eventually<void>;
  /** Handles an accept request. Returns the reply, or undefined to stay silent or after calling `ctx.reply`. */
  onAccept(
    state: ReplicaState,
    message: AcceptSlot,
    ctx: MultiPaxosContext,
  ): Eventually<AcceptedSlot | Nack | undefined>;
  /** Handles an acceptor's `accepted` reply, which may be late or duplicated. */
  onAccepted(state: ReplicaState, answer: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): Eventually<void>;
  /** Handles a leader's announcement of chosen slots. */
  onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): Eventually<void>;
  /** Records a slot's chosen value, then applies the chosen slots that are next in order. */
  learn(
    state: ReplicaState,
    value: { readonly slot: Slot; readonly v: Command },
    ctx: MultiPaxosContext,
  ): Eventually<void>;
  /** Called with a ballot seen in a nack, a heartbeat or a catch-up message. */
  onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Eventually<void>;
  /** Called every 50 ms at the leader. Resends unanswered requests and announces chosen slots to followers. */
  onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): Eventually<void>;
}

/** The task modules that form a replica: the state machine (task 4), ballots (task 11) and Multi-Paxos (task 14). */
export interface MultiPaxosParts {
  readonly machine: MachinePart;
  readonly prepare: Pick<PreparePart, 'compareBallots' | 'nextBallot'>;
  readonly replica: ReplicaPart;
}
