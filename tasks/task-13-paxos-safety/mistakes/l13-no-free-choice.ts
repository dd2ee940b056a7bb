import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-NO-FREE-CHOICE',
  title: 'a proposal is rejected although a majority reports no vote',
  fix: 'First check whether the promises with a null acceptedN form a majority. If so, nothing can have been chosen, and any value is allowed.',
  step: 3,
};
