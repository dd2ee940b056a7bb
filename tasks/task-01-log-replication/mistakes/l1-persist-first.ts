import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-PERSIST-FIRST',
  title: 'the leader persists before it appends the entry, so the write does not include it',
  fix: 'Call ctx.persist() after ctx.log.append. It saves the log as it is at that moment.',
  step: 5,
  affects: ['onClientCommand'],
};
