import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NO-MATCH',
  title: 'a success does not raise matchIndex',
  fix: 'After a success, set state.matchIndex[from] as well as nextIndex. The node commits entries by matchIndex alone.',
  step: 4,
};
