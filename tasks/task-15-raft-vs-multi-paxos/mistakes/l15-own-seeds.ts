import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-OWN-SEEDS',
  title: 'the runs do not use every seed in options.seeds',
  fix: 'Pass options.seeds on unchanged. You may add seeds, but the given ones need not be consecutive or start at 1.',
  step: 5,
  affects: ['runComparison'],
};
