import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-KEEPS-TERM',
  title: 'the voter does not store a higher term in currentTerm',
  fix: 'Set state.currentTerm to message.term when that is higher, together with clearing votedFor. Otherwise each request of that term looks new.',
  step: 1,
};
