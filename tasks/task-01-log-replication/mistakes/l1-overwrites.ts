import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-OVERWRITES',
  title: 'the new entry overwrites the last one',
  fix: 'Use ctx.log.append(state, entry), which adds after the last entry. A leader never changes an entry of its own log.',
  step: 3,
};
