/**
 * The contract of task 16. Read-only: what byzantine-faults.ts must export, and the types it works with.
 * The types themselves are documented in #harness; in your editor, hold the mouse over a name.
 *
 * **Observations** are about one node, in the order in which they happened. `sent`, `signed` and `late` are acts of this
 * node, so it was up at that moment. `missed` means that it should have sent something here. `lost`, `arrived`, `garbled`,
 * `unheard` and `accused` tell about links and other nodes; they aren't acts of this node.
 *
 * **A witness** names observations that prove the class by themselves: given only these, in the same order, the class is
 * the same. It names none that is irrelevant to the class.
 *
 * **Made for.** Raft and Paxos are made for n ≥ 2f + 1 servers of which f crash or omit; PBFT and Tendermint for n ≥ 3f + 1
 * of which f do anything. `silent` and `selective` servers omit messages. A `bit-flip` server sends wrong data; but if
 * receivers check checksums they drop these messages, so then it only omits them. A `delay` server is merely slow, and
 * doesn't count towards f. All other behaviours are lies.
 */
import type { FaultsPart } from '#harness';

export type {
  Addressed,
  Adversaries,
  Behaviour,
  Classified,
  FaultClass,
  FaultsPart,
  Goal,
  Heard,
  LiesAtHand,
  LoneAttack,
  LoneAttackStep,
  Message,
  NodeId,
  Observation,
  ShellPart,
  System,
  Transport,
  View,
} from '#harness';

/** `byzantine-faults.ts` exports these four functions, and `byzantine` with its three. */
export type Exports = FaultsPart;
