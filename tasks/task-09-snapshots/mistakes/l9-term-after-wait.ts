import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TERM-AFTER-WAIT',
  title: "a snapshot's term is adopted after an await, although this server's term may have risen meanwhile",
  fix: 'Compare and adopt the term before the first await. After any await, read currentTerm again.',
  step: 6,
};
