import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OWN-UNCOUNTED',
  title: 'the candidate does not count its own vote',
  fix: 'Start votesGranted as [ctx.id]. No reply will bring your own vote.',
  step: 3,
};
