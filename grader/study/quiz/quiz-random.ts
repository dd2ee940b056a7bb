import { randomFor, type Random } from '../../harness/kernel/random.ts';

/** Saved links and printed keys name a quiz only by its seed, so changing this would change their questions. */
const SEED_OFFSET = 10_000_000_000;

export function quizRandom(seed: number, purpose: string): Random {
  return randomFor(SEED_OFFSET + seed, purpose);
}
