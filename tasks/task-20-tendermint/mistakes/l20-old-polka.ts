import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OLD-POLKA',
  title: 'a validator gives up its lock for a quorum that is older than the lock',
  symptom:
    'A validator has been locked since round 1, and sees prevotes of more than two thirds for another value in round 0. They are genuine, and it follows them, though round 1 may have decided its own value.',
  why: 'The code checks that the prevotes exist, and that seems to be enough. But prevotes from before the lock say nothing about the round of the lock.',
  fix: 'Compare the rounds: prevote a value other than the locked one only if lockedRound ≤ validRound.',
  hints: [
    'There are prevotes for B in round 0, and a lock on A since round 1. Which of the two may have been decided?',
    'Line 29: prevote the value if lockedRound ≤ vr, or if it is the locked value itself (Buchman, Kwon & Milosevic 2018, Algorithm 1).',
    'In the branch for validRound ≥ 0, check lockedRound <= validRound before you prevote another value. Otherwise prevote nil.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 29',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it gives up its lock for prevotes of an earlier round',
      seen: ({ rows }) =>
        rows({
          test: 'keeps to what it has locked',
          tag: 'polka-before-lock',
          kind: 'wrong-vote',
          details: { value: 'B' },
        }).length > 0 &&
        rows({ test: 'keeps to what it has locked', tag: 'no-polka', kind: 'wrong-vote', details: { value: 'B' } })
          .length === 0,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a locked validator switched to a value whose prevotes are older than its lock',
      seen: ({ tendermint }) =>
        tendermint.turns.some(({ seen, lockedRound, isRestarted }) => !isRestarted && seen >= 0 && seen < lockedRound),
    },
  ],
};
