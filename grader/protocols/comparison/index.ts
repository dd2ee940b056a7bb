import type { Protocol } from '../../harness/protocol/protocol.ts';
import { comparisonFactory } from './factory.ts';

/** Measures complete Raft and Multi-Paxos nodes under the same conditions (task 15). */
export const comparison = { name: 'Comparison', factories: [comparisonFactory], checkers: {} } satisfies Protocol;
