import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-FALSY-PROPOSAL',
  title: 'a ballot whose first proposal is 0, false or null counts as having no proposal yet',
  fix: 'Test whether there is an earlier proposal, not whether its value is truthy or null. For example, store the whole event or use has on a Map.',
  step: 1,
};
