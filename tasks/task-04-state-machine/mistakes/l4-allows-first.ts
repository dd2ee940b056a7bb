import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-ALLOWS-FIRST',
  title: 'the order check is skipped for the first entry of a new store',
  fix: 'Check the first entry too: it must have index 1. lastApplied is 0 then, which is falsy, so do not test it by truthiness.',
  step: 5,
};
