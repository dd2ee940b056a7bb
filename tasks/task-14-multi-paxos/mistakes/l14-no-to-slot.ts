import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NO-TO-SLOT',
  title: 'a prepare without toSlot gets a promise that reports no votes',
  fix: 'Treat a missing toSlot as Infinity. Any comparison with undefined is false.',
  step: 2,
};
