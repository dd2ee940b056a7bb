import { randomFor, type Random } from '../../../harness/kernel/random.ts';

/** With this offset, seed 7 draws the questions of the long seed 10000000007, which saved links and printed keys have. */
const SEED_OFFSET = 10_000_000_000;

export function quizRandom(seed: number, purpose: string): Random {
  return randomFor(SEED_OFFSET + seed, purpose);
}
