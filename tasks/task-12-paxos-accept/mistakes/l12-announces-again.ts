import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ANNOUNCES-AGAIN',
  title: 'the value is announced again when another vote arrives',
  fix: 'Return at once if state.chosen is not null, and set it with no await after that check. Every vote after the majority still finds a majority.',
  step: 4,
};
