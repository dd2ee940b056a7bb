import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REPLY-UNSAVED',
  title: 'a higher term from a reply is adopted, but not persisted',
  fix: 'Call ctx.persist() after you adopt the term and clear the vote, although you send nothing here.',
  step: 4,
};
