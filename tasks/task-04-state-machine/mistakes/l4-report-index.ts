import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-REPORT-INDEX',
  title: 'ctx.apply gets an index that is off by one',
  fix: "Pass the entry's log index, which starts at 1. It is the value of lastApplied after you have raised it for this entry.",
  step: 2,
};
