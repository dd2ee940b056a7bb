import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-TIMEOUT-MARKS',
  title: "the record of started timeouts survives a new round or height, so a timeout doesn't start there",
  fix: 'Record a started timeout with its step and round, and empty that record at each new height. Each round of each height needs its own timeouts.',
  step: 3,
};
