import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-KEEPS-ROLE',
  title: 'a candidate or a leader adopts the higher term of a request, but does not always become a follower',
  fix: "Set role to 'follower' in the same place as the new term, whatever the role was and whether or not you grant the vote.",
  step: 2,
};
