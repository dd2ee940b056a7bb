import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ONE-VOTE',
  step: 2,
  title: 'only one vote of an equivocating validator is kept',
  symptom:
    'A Byzantine validator sends some validators a precommit for a value, and sends the others a conflicting precommit. The first group decides and moves on. The others later receive the precommit for the value, ignore it, and never decide.',
  why: 'A correct validator votes once per step and round, so storing one vote per validator seems enough. But a faulty validator may vote twice. Others may have decided or locked a value because of either vote, so both must count.',
  hints: [
    "S1's precommit for nil reaches you first, then its precommit for A. S2 used the second precommit to decide A, and is now at the next height. Where else could you get a third precommit for A?",
    "A decision needs 2f + 1 precommits for one value, even if their signers also voted for something else. Every message that one correct validator receives eventually reaches all correct validators (Buchman, Kwon & Milosevic 2018, §2.1, and line 49 of the paper's Algorithm 1).",
    'Store votes by round, kind and id, with a set of validators for each, instead of one vote for each validator. In rules that count votes for any value, count each validator once.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1, Algorithm 1, line 49',
};
