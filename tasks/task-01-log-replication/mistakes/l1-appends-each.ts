import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-APPENDS-EACH',
  title: 'the command is appended once for each follower',
  fix: 'Append the entry once, before the loop over ctx.peers. All followers get the same entry.',
  step: 3,
};
