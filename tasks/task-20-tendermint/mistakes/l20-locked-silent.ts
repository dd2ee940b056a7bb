import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCKED-SILENT',
  title: 'a locked validator sends no prevote at all when another value is proposed',
  fix: 'Prevote nil in that case, instead of ignoring the proposal. The others need your vote to finish the round.',
  step: 4,
};
