import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SPECIAL-CASE',
  title: 'the term check is skipped when every server has the entry, or when there is only one server',
  fix: 'Remove the special case. Whatever the number of copies, return a new index only if its entry is from the current term.',
  step: 3,
};
