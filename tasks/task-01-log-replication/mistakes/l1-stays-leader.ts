import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STAYS-LEADER',
  title: 'the leader adopts a higher term, but stays the leader',
  fix: "Set role to 'follower' together with the new term, before any await. You have won no election in that term.",
  step: 6,
};
