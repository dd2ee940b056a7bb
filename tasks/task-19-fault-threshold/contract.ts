/**
 * The contract of task 19: what fault-threshold.ts must export. Don't edit this file.
 * The steps are those of README.md. None of the functions may be async.
 *
 * All five functions are pure, and the grader calls them directly. There are `n` replicas, up to `f` of them are
 * Byzantine, and a quorum has `quorum` replicas. These are integers, with 1 ≤ quorum ≤ n and 0 ≤ f < n.
 */
export interface Exports {
  /** Step 1. Returns the largest number of Byzantine replicas that a cluster of `n` replicas can tolerate. */
  maxFaults(n: number): number;

  /** Step 1. Returns the range of quorum sizes that are both safe and live, or `null` if there is no such size. */
  quorumRange(n: number, f: number): QuorumRange | null;

  /**
   * Step 2. Returns whether this quorum size is safe, and whether it is live. Includes a counterexample for each
   * property that fails.
   */
  verify(n: number, f: number, quorum: number): QuorumVerdict;

  /**
   * Step 3. Returns an attack that breaks PBFT with this quorum size, or `null` if the size is safe and live. You can
   * assume that f ≥ 1, and that at least two replicas are correct.
   */
  findAttack(n: number, f: number, quorum: number): Attack | null;

  /** Step 4. Returns whether the bound n ≥ 3f + 1 applies under the assumptions of `model`. */
  needsThirds(model: SystemModel): boolean;
}

// The types of this task. You can import them from the module #harness. Open the named file to see their fields.

// Declared in grader/protocols/pbft/threshold/parts.ts
export type {
  Attack, // the faulty replicas, and the messages that they send
  AttackStep, // one message from a faulty replica
  ContestedRequest, // one of the two requests that compete for sequence number 1
  QuorumRange,
  QuorumVerdict, // whether a quorum size is safe and live, with counterexamples
  SplitWitness, // two quorums that share no correct replica
  SystemModel, // whether the system is synchronous, and whether it signs messages
  ThresholdPart, // equivalent to Exports
} from '#harness';

// Declared in grader/harness/node/node.ts
export type {
  NodeId, // a node's name, such as 'S2'
} from '#harness';

// The signatures above use these types.
import type { Attack, QuorumRange, QuorumVerdict, SystemModel } from '#harness';
