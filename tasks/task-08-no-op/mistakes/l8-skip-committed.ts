import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-SKIP-COMMITTED',
  title: 'the no-op is skipped if the whole log is already committed',
  fix: 'Append the no-op whatever commitIndex is. Every leader needs an entry from its own term, even if no older entry is waiting for it.',
  step: 1,
};
