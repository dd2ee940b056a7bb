import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-TRUST-VR',
  step: 6,
  title: "a proposal's validRound is accepted without proof: a quorum of prevotes for its value in that earlier round",
  symptom:
    'A faulty proposer puts a false validRound into its proposal. A locked validator ignores its lock and prevotes the value, so a second value is decided.',
  why: "A correct proposer's validRound is always right. But it is only a claim. The proof is the prevotes of that round.",
  hints: [
    "The proposer of round 1 says that its value was valid in round 0. How can you tell that this is true? And what if the proof hasn't arrived yet?",
    "A validator acts on a proposal with a validRound only once it has 2f + 1 prevotes for that value from that round. That round must be below the current one (Buchman, Kwon & Milosevic 2018, line 28 of the paper's Algorithm 1).",
    "For validRound ≥ 0, count the stored prevotes of that round for the proposal's id. Do nothing if they are not a quorum, or if validRound isn't below the current round. Check again when more prevotes arrive.",
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 28',
};
