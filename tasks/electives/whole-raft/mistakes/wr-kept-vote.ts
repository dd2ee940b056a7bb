import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-KEPT-VOTE',
  title: 'a server keeps its old vote when it adopts a higher term, so it refuses the candidates of that term',
  fix: 'Clear the vote whenever you adopt a higher term, from a message or a reply. A vote binds a server for one term only.',
  step: 1,
};
