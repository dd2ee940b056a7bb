import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-LARGE-QUORUM',
  title: 'a quorum needs more members than a bare majority',
  fix: 'Require 2 * count > members.length, so that two of three are enough. The configuration already lists all members, including this server if it is one.',
  step: 2,
};
