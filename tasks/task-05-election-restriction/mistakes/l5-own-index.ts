import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OWN-INDEX',
  title: "the voter's own last index is off by one",
  fix: 'Take it from ctx.log.lastIndex(state). Log indices start at 1, so it equals the length of the log.',
  step: 1,
};
