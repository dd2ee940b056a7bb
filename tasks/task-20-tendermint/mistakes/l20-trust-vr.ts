import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-TRUST-VR',
  title: 'a validator believes the valid round that the proposer claims',
  symptom:
    'A faulty proposer writes a validRound into its proposal. A locked validator gives up its lock and prevotes, and a second value is decided.',
  why: 'A correct proposer’s validRound is always right. But it is only a claim. The proof is the prevotes of that round.',
  fix: 'Vote on a proposal with validRound vr only when you have received prevotes of more than two thirds for its value in round vr, and vr < round. Until then, wait.',
  hints: [
    'The proposer of round 1 says that its value was valid in round 0. How can you tell that this is true? And what if the proof hasn’t arrived yet?',
    'Line 28 asks for the proposal and for 2f + 1 prevotes for its id in round vr, with 0 ≤ vr < the current round (Buchman, Kwon & Milosevic 2018, Algorithm 1).',
    'For validRound ≥ 0, count the stored prevotes of that round for the proposal’s id. If they are no quorum, or vr isn’t below the current round, do nothing now, and try again when more prevotes arrive.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 28',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it gives up its lock because of a proposer’s claim',
      seen: ({ rows }) =>
        rows({
          test: 'keeps to what it has locked',
          tag: 'unproven-valid-round',
          kind: 'wrong-vote',
          details: { value: 'B' },
        }).length > 0 && rows({ test: 'keeps to what it has locked', tag: 'new-value-while-locked' }).length === 0,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a locked validator switched to a proposal that claims a valid round, without prevotes to prove it',
      seen: ({ tendermint }) =>
        tendermint.turns.some(
          ({ claimed, seen, lockedRound, isRestarted }) =>
            !isRestarted && claimed >= 0 && seen < 0 && claimed >= lockedRound,
        ),
    },
  ],
};
