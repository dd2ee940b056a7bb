import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-EXACT-INDEX',
  title: 'a server counts only for its last index, although it also has all earlier entries',
  fix: 'Count a server for an index if its own index is at least that high. A follower with matchIndex 8 has entry 7 too.',
  step: 1,
};
