import type { Nack } from '../paxos/messages.ts';
import type { Ballot } from '../paxos/state.ts';
import type { Command } from '../raft/state.ts';
import type { Slot, SlotVote } from './state.ts';

/** Phase 1a for all slots from `fromSlot` onwards. Paxos Made Simple §3. */
export interface PrepareSlots {
  readonly type: 'prepare';
  readonly n: Ballot;
  readonly fromSlot: Slot;
  /** The last slot covered, if phase 1 runs in batches. If absent, the prepare covers all later slots. */
  readonly toSlot?: Slot;
}

/** Phase 1b: reports the acceptor's latest vote in each slot that the prepare covers. */
export interface PromiseSlots {
  readonly type: 'promise';
  /** The ballot of the prepare. */
  readonly n: Ballot;
  readonly accepted: readonly SlotVote[];
}

/** Phase 2a, in one slot. */
export interface AcceptSlot {
  readonly type: 'accept';
  readonly n: Ballot;
  readonly slot: Slot;
  readonly v: Command;
}

/** Phase 2b. */
export interface AcceptedSlot {
  readonly type: 'accepted';
  readonly n: Ballot;
  readonly slot: Slot;
}

/**
 * The leader of ballot `n` announces one chosen value, or a watermark up to which all slots are chosen. A follower may
 * apply a watermark only to values that it accepted under ballot `n`.
 */
export type Decide = DecideSlot | Watermark;

export interface DecideSlot {
  readonly type: 'decide';
  readonly n: Ballot;
  readonly slot: Slot;
  readonly v: Command;
}

/**
 * Every slot up to `chosenUpTo` is chosen: it lies below the leader's `fromSlot`, or a majority has accepted it under
 * `n`.
 */
export interface Watermark {
  readonly type: 'decide';
  readonly n: Ballot;
  readonly chosenUpTo: Slot;
}

/** Announces that the leader is alive. Sent and handled by the harness. */
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly n: Ballot;
  /** The leader knows the chosen value of every slot up to this one. */
  readonly knownUpTo: Slot;
}

/** A lagging server's request for the chosen values it lacks. Sent and handled by the harness. */
export interface CatchUp {
  readonly type: 'catchUp';
  /** The sender's promised ballot. */
  readonly n: Ballot | null;
  readonly fromSlot: Slot;
}

/** The reply to `CatchUp`: values that were chosen, under any ballot. Sent and handled by the harness. */
export interface Known {
  readonly type: 'known';
  /** The sender's promised ballot. */
  readonly n: Ballot | null;
  readonly values: readonly { readonly slot: Slot; readonly v: Command }[];
}

export type MultiPaxosMessage = PrepareSlots | AcceptSlot | Decide | Heartbeat | CatchUp;
export type MultiPaxosReply = PromiseSlots | AcceptedSlot | Nack | Known;
