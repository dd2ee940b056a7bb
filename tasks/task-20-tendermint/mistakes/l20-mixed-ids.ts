import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-MIXED-IDS',
  title: 'votes for different values, or for nil, are added up to one quorum',
  fix: 'Before you add up the power, keep only the votes with the wanted id: ctx.idOf(value), or null for nil.',
  step: 2,
};
