import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-MESSAGE-TERM',
  title: "the follower's entries are compared with the message's term, not with the terms of its entries",
  fix: 'Compare your entry with entry.term. A leader also sends entries from earlier terms, and you may have them already.',
  step: 3,
};
