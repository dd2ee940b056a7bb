import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-RESTART-EXCUSES-ALL',
  title: 'a restart also excuses a message that the node skipped while it was running',
  fix: 'A restart excuses only the misses that it follows directly, with nothing sent in between. Judge each period between restarts separately, and keep an omission once you have found it.',
  step: 1,
};
