import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-NOT-DURABLE',
  title: 'the term, the vote or the log is not among the durable fields',
  fix: 'List all three in durableFields, spelt exactly as the top-level fields of your state. ctx.persist() writes nothing else.',
  step: 3,
};
