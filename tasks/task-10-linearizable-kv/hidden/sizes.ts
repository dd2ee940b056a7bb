import type { SizeTable } from '#harness/suite';
import { manyRequests, TRAFFIC } from './many-request-scenarios.ts';
import { checkers } from './scenarios.ts';

/**
 * The log and the sessions belong to earlier tasks, so this table has no shapes of a log at a crash. Nor has it 1,100
 * requests or entries, which would cost more than all its other runs.
 */
const axes = {
  servers: [1, 2, 3, 4, 5, 6, 7],
  /** They all come between a cas and its retry. */
  requests: [10, 130],
  traffic: TRAFFIC,
  /** How many entries the leader has yet to apply, and a minority lacks. */
  lag: [10, 130],
  leader: ['reaches all', 'reaches a bare majority', 'is replaced'],
} as const;

/** The sizes at which the store must work. */
export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers,
  isPossible({ servers, requests, traffic, lag, leader }) {
    const isSequential = traffic === 'reads and writes of one client';
    if (leader !== 'reaches all' && servers < 3) return false;
    // A replaced leader need not reply, so a single client couldn't go on. One stale read is enough to fail.
    if (leader === 'is replaced' && (isSequential || requests > 10)) return false;
    // Nothing queues up at a single server, which never waits for a peer.
    if (servers === 1 && requests > 10 && !isSequential) return false;
    // Each request and entry costs work at every server, and each client's session slows all later steps.
    return servers <= 3 || (requests === 10 && lag === 10);
  },
  scenarioAt: manyRequests,
};
