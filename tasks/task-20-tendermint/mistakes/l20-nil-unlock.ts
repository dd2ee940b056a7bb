import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NIL-UNLOCK',
  step: 4,
  title: 'a quorum of nil prevotes releases the lock',
  symptom:
    'The chain forks after three rounds. A validator is locked on a value that another validator has decided. It sees a quorum of nil prevotes, releases its lock, and helps to decide a different value.',
  why: "The locking rule has two versions, and each is safe by itself. In the older version, locked validators prevote their locked value, so a nil quorum shows that few are locked. In the paper's version, they prevote nil when another value is proposed, so a nil quorum proves nothing. This code prevotes like the paper, but unlocks like the older version.",
  hints: [
    'What does your validator prevote when it is locked on A and B is proposed? If all locked validators do so, what do the others learn from it?',
    "Within a height, a lock changes only when the validator locks a value (Buchman, Kwon & Milosevic 2018, lines 37 to 39 of the paper's Algorithm 1).",
    "When a quorum prevotes nil, precommit nil and leave lockedValue and lockedRound unchanged (line 44 of the paper's Algorithm 1). Keep them when that round ends, too. If you follow the older rule, which unlocks on nil, a locked validator must always prevote its locked value, never nil.",
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 28, 44',
};
