import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-CHOICE-COUNT',
  title: 'statesWithChoice does not count exactly the visited states whose history has a chosen value',
  fix: 'Count each visit once, when you add it. Use the rule of step 2: a majority has voted for one value under one ballot, anywhere in the history.',
  step: 5,
  affects: ['explore'],
};
