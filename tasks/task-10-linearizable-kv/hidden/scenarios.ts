import { stepsWithin, timeout, wait, type ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-10-linearizable-kv';
import { serverIds } from './calls.ts';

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

/** Until step 6 the leader still reads locally, so a client's bug needs a rule that doesn't depend on reads. */
export const clientCheckers = [...checkers, 'OUTCOME'] as const;

export const { until, elect } = stepsWithin(20_000);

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

/** C1's requests arrive, but the replies are dropped. */
export const dropRepliesToC1: ScriptStep = { do: 'cut', links: serverIds.map((server) => [server, 'C1'] as const) };
