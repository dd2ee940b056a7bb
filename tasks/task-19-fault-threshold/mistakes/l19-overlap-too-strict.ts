import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-OVERLAP-TOO-STRICT',
  title: 'an overlap of exactly f + 1 replicas counts as unsafe, although one of them must be correct',
  fix: 'A size is safe if 2Q - n ≥ f + 1. One correct replica in both quorums is enough.',
  step: 2,
};
