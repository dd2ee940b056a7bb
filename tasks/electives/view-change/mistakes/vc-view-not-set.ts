import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-VIEW-NOT-SET',
  title: 'a move does not set state.view',
  fix: 'Set state.view as soon as you move, before the view has started. It is the view that you are in, or are changing to.',
  step: 4,
};
