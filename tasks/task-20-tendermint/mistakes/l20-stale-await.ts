import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-STALE-AWAIT',
  title: 'a handler continues after an await without checking that the height, round and step are still the same',
  fix: 'Check the condition and change the state with no await between them, or check again after it. Other handlers run during an await, and may vote or decide.',
  step: 1,
};
