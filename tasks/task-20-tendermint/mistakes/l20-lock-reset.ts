import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-RESET',
  step: 4,
  title: 'the validator ignores or loses its lock in the next round',
  symptom:
    'A validator precommits A, and then prevotes a new value in the next round. If other validators have already decided A, two different values may be decided.',
  why: 'Each round looks like a fresh start, so the code resets all variables; or it never set the lock. But later rounds must respect what an earlier one may have decided.',
  hints: [
    'Your validator has precommitted a value, and the next round proposes another. Which part of its state should still record the first value? Does your code keep it, and read it before it prevotes?',
    "A validator that precommits a value locks it, and the lock lasts through the later rounds of that height. While it is locked, it prevotes nil for any other new value (Buchman, Kwon & Milosevic 2018, lines 22 to 26, 38 and 39 of the paper's Algorithm 1).",
    'Before you prevote a new value, check that lockedRound is -1, or that the value has the same ctx.idOf as lockedValue. Otherwise prevote nil. For that to work, set lockedValue and lockedRound when you precommit a value, and reset them only at a new height.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 12, 38, 53',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the validator prevotes a new value one round after precommitting another value',
      seen: ({ rows }) =>
        rows({
          test: 'prevotes for its locked value, and for no new value',
          tag: 'new-value-while-locked',
          kind: 'wrong-vote',
          details: { value: 'B' },
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a validator prevoted a new value after precommitting a different value',
      seen: ({ tendermint }) =>
        tendermint.turns.some(
          ({ claimed, isRestarted, nilSeen, lockedRound }) => claimed < 0 && !isRestarted && nilSeen <= lockedRound,
        ),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the validator precommits a value without recording the lock',
      seen: ({ rows }) =>
        rows({
          test: 'locks and precommits a value after a quorum of prevotes',
          kind: 'state',
          field: ['lockedValue', 'lockedRound'],
        }).some(({ value }) => value === null || value === -1) &&
        rows({ tag: 'own-vote', kind: ['no-vote', 'wrong-vote'] }).length === 0,
    },
  ],
};
