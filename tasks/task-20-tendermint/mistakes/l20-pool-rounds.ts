import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-POOL-ROUNDS',
  step: 2,
  title: 'votes from different rounds are counted together',
  symptom:
    'The validator decides a value with one precommit each from rounds 0, 1 and 2. No single round had a quorum, so another value may also be decided.',
  why: 'Three validators precommitted the same value at the same height, which looks like a quorum. But each precommitted in a different round.',
  hints: [
    'S1 has precommitted A in round 0, S4 in round 1. Could B have been decided in between?',
    "A decision needs 2f + 1 precommits for one value, all from the same height and round (Buchman, Kwon & Milosevic 2018, line 49 of the paper's Algorithm 1). The proof that locks protect a decision needs all of them in one round (Lemma 3).",
    'Make the round part of the key under which you store votes, and give the quorum function the votes of one round only.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 49',
};
