import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NOT-HIGHEST',
  title: 'a slot does not get the reported value with the highest ballot in that slot',
  fix: "For each slot, keep the vote whose n is highest by ctx.compare. The order of the promises doesn't matter, and > doesn't work on ballot objects.",
  step: 4,
};
