import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-INVALID',
  title: 'a request that would change nothing, or leave no member, is not rejected',
  fix: "Return the error 'invalid' in all three cases: adding a member, removing a non-member, and removing the only member.",
  step: 3,
};
