import type { NodeId } from '../../../harness/node/node.ts';

/** An inclusive range of quorum sizes. */
export interface QuorumRange {
  readonly least: number;
  readonly most: number;
}

/** Two quorums that need not share a correct replica: all replicas in both may be faulty. */
export interface SplitWitness {
  readonly quorums: readonly [readonly NodeId[], readonly NodeId[]];
  /** At most f replicas. */
  readonly faulty: readonly NodeId[];
}

/** Safety and liveness of one quorum size for n replicas with up to f faulty. */
export interface QuorumVerdict {
  /** Any two quorums share a correct replica, whichever f replicas are faulty. */
  readonly safe: boolean;
  /** The remaining replicas still form a quorum when any f are silent. */
  readonly live: boolean;
  /** A counterexample to safety; null if `safe`. */
  readonly split: SplitWitness | null;
  /** At most f replicas whose silence prevents a quorum; null if `live`. */
  readonly silent: readonly NodeId[] | null;
}

/** Client C1 has asked for `x`, and client C2 for `y`: two requests that compete for sequence number 1 of view 0. */
export type ContestedRequest = 'x' | 'y';

/**
 * A message from the faulty replica `liar` for sequence number 1 of view 0. The harness signs it with that replica's
 * key.
 */
export interface AttackStep {
  readonly liar: NodeId;
  readonly says: 'pre-prepare' | 'prepare' | 'commit';
  readonly request: ContestedRequest;
  readonly to: readonly NodeId[];
}

/**
 * A replayable attack. After the clients send their requests to the primary, S1, the faulty replicas send exactly the
 * messages in `steps`, in order. All messages from correct replicas are delivered.
 */
export interface Attack {
  /**
   * `agreement`: two correct replicas execute different requests at sequence number 1. `progress`: the primary is
   * correct, everything that correct replicas send has arrived, and none of them has executed anything.
   */
  readonly breaks: 'agreement' | 'progress';
  /** At most f replicas. They run no code of their own. */
  readonly faulty: readonly NodeId[];
  readonly steps: readonly AttackStep[];
}

/** A system's timing and authentication assumptions. */
export interface SystemModel {
  /**
   * True if messages arrive within a known time. False means partial synchrony: the bound holds only after some unknown
   * point in time.
   */
  readonly isSynchronous: boolean;
  /** Messages are signed, and signatures cannot be forged. */
  readonly isSigned: boolean;
}

/**
 * Task 19: derives the quorum sizes used in tasks 17 and 20. Pure functions of integers, with 1 ≤ quorum ≤ n and 0 ≤ f
 * < n.
 */
export interface ThresholdPart {
  maxFaults(n: number): number;
  quorumRange(n: number, f: number): QuorumRange | null;
  verify(n: number, f: number, quorum: number): QuorumVerdict;
  findAttack(n: number, f: number, quorum: number): Attack | null;
  /** Whether tolerating f Byzantine replicas requires n ≥ 3f + 1 under these assumptions. */
  needsThirds(model: SystemModel): boolean;
}

/** Returns the ids S1 to Sn. */
export function replicasOf(n: number): readonly NodeId[] {
  return Array.from({ length: n }, (_, i) => `S${i + 1}`);
}

/** Returns all subsets of the given size, preserving the order of the items. */
export function subsetsOf<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  if (size === 0) return [[]];
  return items.flatMap((first, i) => subsetsOf(items.slice(i + 1), size - 1).map((rest) => [first, ...rest]));
}
