import type { Rule } from '../../harness/trace/checker.ts';

export const lockRules = {
  results: {
    id: 'LOCK-RESULTS',
    name: 'The log alone decides who holds a lock',
    source: 'Raft §2; Burrows 2006, §2.4',
  },
  tokens: { id: 'RISING-TOKENS', name: 'Each grant of a lock has a higher token', source: 'Burrows 2006, §2.4' },
  retries: { id: 'LOCK-ONCE', name: 'A retried request takes effect once', source: 'Raft thesis §6.3' },
  lease: {
    id: 'FULL-LEASE',
    name: 'A lease expires when its duration has passed, and not before',
    source: 'Burrows 2006, §2.8, §2.9',
  },
  resultsAndExpiry: {
    id: 'LEASES',
    name: 'The log decides who holds a lock, and the leader times each lease',
    source: 'Burrows 2006, §2.4, §2.8',
  },
  /** The part of `fencing` that doesn't answer the lesson's question. */
  lateWrites: {
    id: 'FENCING',
    name: 'A resource rejects a write if it has stored one with a higher token',
    source: 'Burrows 2006, §2.4',
  },
  fencing: {
    id: 'FENCING',
    name: 'A resource rejects tokens below the highest token that it has seen',
    source: 'Burrows 2006, §2.4',
  },
  updates: { id: 'NO-LOST-UPDATE', name: 'No increment made under the lock is lost', source: 'Burrows 2006, §2.4' },
  progress: {
    id: 'LIVE',
    name: 'Progress',
    statement: 'A client that keeps asking eventually gets the lock, and can finish its work',
    source: 'Burrows 2006, §2.8',
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const lockInvariants: readonly string[] = ['LOCK-RESULTS', 'FULL-LEASE', 'FENCING', 'NO-LOST-UPDATE'];
