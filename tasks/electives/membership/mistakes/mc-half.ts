import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-HALF',
  title: 'exactly half of the members count as a quorum, for example two of four',
  fix: 'Require 2 * count > members.length. Two halves share no server, so each could elect a leader.',
  step: 2,
};
