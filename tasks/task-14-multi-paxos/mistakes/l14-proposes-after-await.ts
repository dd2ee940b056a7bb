import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-PROPOSES-AFTER-AWAIT',
  title: 'a command is proposed after an await, under a ballot that no majority has promised',
  fix: 'Read state.ballot and cast your own vote before any await, and send only under that ballot. A new election can start meanwhile.',
  step: 4,
};
