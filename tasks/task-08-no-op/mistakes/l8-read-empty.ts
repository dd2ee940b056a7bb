import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-EMPTY',
  title: 'the leader makes an exception when nothing is committed, and serves reads before its no-op is committed',
  fix: 'Remove the special case for an empty log or a commitIndex of 0. ctx.log.termAt gives 0 for index 0, so the usual comparison of terms works there too.',
  step: 4,
};
