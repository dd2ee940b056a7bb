import type { ShellPart } from '../../harness/adversary/shell-part.ts';
import type { Adversaries } from '../../harness/node/behaviour.ts';
import type { Message, NodeId, Milliseconds } from '../../harness/node/node.ts';

/** Sends and receives messages, which are plain data with a `type`. */
export interface Transport {
  send(to: NodeId, message: Message): void;
  /** Sets the listener for incoming messages. */
  onReceive(listener: (from: NodeId, message: Message) => void): void;
}

/** The exports of a solution to task 16, which classifies faults, makes nodes Byzantine and attacks protocols. */
export interface FaultsPart {
  classifyFault(observations: readonly Observation[]): Classified;
  /** Hooks that tamper with a faulty node's messages. */
  readonly byzantine: ShellPart;
  /** Returns an attack in which one faulty server violates the safety property `goal`. */
  attack(goal: Goal): LoneAttack;
  /** Whether the system tolerates these faulty nodes. */
  withstands(system: System, faulty: Adversaries): boolean;
  /** `digest` hashes a value: equal values have equal digests, different values have different ones. */
  withChecksum(transport: Transport, digest: (value: unknown) => string): Transport;
}

/**
 * An observation of one node or its links. Lists of observations are in chronological order. Messages and values are
 * represented by names: equal names mean equal contents.
 */
export type Observation =
  // Observed at the node itself.

  /** The node sent the message. */
  | { readonly kind: 'sent'; readonly to: NodeId; readonly message: string }
  /** The node signed and sent `value` for `place`, a position for which a correct node signs only one value. */
  | { readonly kind: 'signed'; readonly place: string; readonly value: string }
  /**
   * The protocol required the node to send the message, but it didn't. Messages forgotten in a crash are no longer
   * required.
   */
  | { readonly kind: 'missed'; readonly to: NodeId; readonly message: string }
  /** The node sent the message later than expected. */
  | { readonly kind: 'late'; readonly to: NodeId; readonly message: string }
  /** The node stopped and restarted from its disk. */
  | { readonly kind: 'restarted' }

  // Observed on the node's links or at other nodes.

  /** The link lost the message. */
  | { readonly kind: 'lost'; readonly to: NodeId; readonly message: string }
  /** The message arrived, possibly duplicated or out of order. */
  | { readonly kind: 'arrived'; readonly to: NodeId; readonly message: string }
  /** The message was corrupted in transit. */
  | { readonly kind: 'garbled'; readonly to: NodeId; readonly message: string }
  /** `by` has received nothing from the node for longer than usual. */
  | { readonly kind: 'unheard'; readonly by: NodeId }
  /** `by` claims, without showing a signature, that the node said `value` at `place`. */
  | { readonly kind: 'accused'; readonly by: NodeId; readonly place: string; readonly value: string };

/**
 * What a node may do. Each class may do everything that the classes before it may, and more.
 *
 * - `none`: it does what its protocol says, at its own speed.
 * - `crash`: it stops. It may come back, but only with what it has written to its disk.
 * - `omission`: it goes on, but fails to send some of what it should.
 * - `timing`: it sends too late. This class is optional: without it, being late is no fault.
 * - `byzantine`: anything.
 */
export type FaultClass = 'none' | 'crash' | 'omission' | 'timing' | 'byzantine';

export interface Classified {
  /** The weakest class that explains what was observed. */
  readonly class: FaultClass;
  /** Positions in the list, from 0, of observations that prove this class by themselves. Empty for `none`. */
  readonly witness: readonly number[];
}

/**
 * The property that an attack should violate among correct nodes: Election Safety or Leader Completeness (Raft Fig. 3),
 * or Paxos agreement, meaning that no two proposers learn different values (Paxos Made Simple §2.1).
 */
export type Goal = 'ES' | 'LC' | 'AGREE';

/**
 * One step of an attack's script. The steps control the network, clients and timers, but can inject messages only from
 * the faulty server.
 */
export type LoneAttackStep =
  /** Connects the servers within each group and cuts all other links between servers. Proposers can reach every server. */
  | { readonly do: 'connect'; readonly groups: readonly (readonly NodeId[])[] }
  /** Cuts exactly these one-way links, and restores all others: it replaces the previous `cut` or `connect`. */
  | { readonly do: 'cut'; readonly links: readonly (readonly [from: NodeId, to: NodeId])[] }
  | { readonly do: 'heal' }
  /** Queues the messages on this link until `release` delivers them. */
  | { readonly do: 'hold'; readonly from: NodeId; readonly to: NodeId }
  | { readonly do: 'release'; readonly order: 'oldest-first' | 'newest-first' }
  /**
   * Fires a timer: `election` or `heartbeat` in Raft, `retry` at a Paxos proposer. Elections and retries happen only in
   * this way.
   */
  | { readonly do: 'timeout'; readonly node: NodeId; readonly timer: string }
  /** A client's request: `{ command }` to a server of Raft, `{ propose }` to a proposer of Paxos. */
  | { readonly do: 'ask'; readonly node: NodeId; readonly message: unknown }
  /** The faulty server `from` sends this to `to`. */
  | { readonly do: 'inject'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
  | { readonly do: 'wait'; readonly ms: Milliseconds };

/** An attack by a single faulty server among S1 to S3. Paxos also has two correct proposers, C1 and C2. */
export interface LoneAttack {
  /** The faulty server and its behaviour. */
  readonly faulty: Adversaries;
  readonly script: readonly LoneAttackStep[];
}

/** The properties of a cluster that determine which faults it tolerates. */
export interface System {
  readonly protocol: 'raft' | 'paxos' | 'pbft' | 'tendermint';
  /** Number of servers. */
  readonly n: number;
  /** Whether each message has a checksum, and receivers drop messages whose checksum doesn't match. */
  readonly checksum: boolean;
}
