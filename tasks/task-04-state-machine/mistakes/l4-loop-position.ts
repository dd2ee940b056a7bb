import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-LOOP-POSITION',
  title: "an entry's index is computed from its position in the loop, which is wrong in some calls or passes",
  fix: 'Use state.lastApplied + 1 as the index of each entry, and then raise lastApplied to it. Do not add a loop counter too, or use that counter alone.',
  step: 2,
};
