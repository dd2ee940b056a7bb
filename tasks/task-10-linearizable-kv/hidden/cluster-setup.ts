import { timeout, wait, type ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-10-linearizable-kv';

/** Raft's invariants come first, because a violation of one of them is the root cause. */
export const checkers = [
  'DUR',
  'COMMIT-MONO',
  'MATCH-SOUND',
  'SNAPSHOT',
  'LM',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
  'DEFINITE',
  'LIN',
] as const;

/**
 * Longer than the minimum election timeout on any server's clock, so that leases have expired and votes can be granted.
 */
export const LEASE_EXPIRY_MS = 240;

/**
 * Waits for leases to expire and starts an election at `node`. The node wins unless its log lacks an entry that was
 * just appended.
 */
export const takeOver = (node: NodeId): readonly ScriptStep[] => [
  wait(LEASE_EXPIRY_MS),
  timeout(node, 'election'),
  wait(100),
];
