import { agreement } from './agreement.ts';
import { ballotUnique } from './ballot-unique.ts';
import { duel } from './duel.ts';
import { paxosDurability } from './durability.ts';
import { oneValue } from './one-value.ts';
import { promiseKept } from './promise-kept.ts';
import { randomWait } from './random-wait.ts';
import { safeProposals } from './safe-proposals.ts';
import type { Checker } from '../../../harness/trace/checker.ts';

/** The invariants of single-decree Paxos. More specific ones come first, so that a failure names the cause. */
export const paxosCheckers = {
  'BALLOT-UNIQUE': ballotUnique,
  'PAXOS-DUR': paxosDurability,
  'PROMISE-MONO': promiseKept,
  'ONE-VALUE': oneValue,
  P2C: safeProposals,
  AGREE: agreement,
  'RANDOM-WAIT': randomWait,
  DUEL: duel,
} as const satisfies Record<string, Checker>;
