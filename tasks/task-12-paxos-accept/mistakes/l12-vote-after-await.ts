import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-VOTE-AFTER-AWAIT',
  title: 'the ballot is checked before an await, and the vote is recorded after it, when promised may be higher',
  fix: 'Check the ballot and record the vote with no await in between, and write to disk afterwards. Otherwise a promise made during the await omits this vote.',
  step: 3,
  affects: ['onAccept'],
};
