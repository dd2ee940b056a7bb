import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-TIME-PER-COMMAND',
  title: 'the commit time is averaged over the commands, instead of over the commits',
  fix: 'Divide the sum of tookMs by commits.length. All commands of an entry wait together, so a larger batch does not shorten the wait.',
  step: 3,
};
