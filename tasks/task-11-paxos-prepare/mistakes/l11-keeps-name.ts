import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-KEEPS-NAME',
  title: "the new ballot keeps the name of the highest known ballot, instead of this proposer's name",
  fix: 'Put the id argument into every new ballot. The highest ballot may belong to a rival, which will create the same next ballot.',
  step: 1,
};
