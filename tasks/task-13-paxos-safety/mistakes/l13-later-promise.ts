import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LATER-PROMISE',
  title: 'a vote is compared with promises that come after it',
  fix: 'Compare each event only with the events before it. An acceptor may vote first and promise a higher ballot afterwards.',
  step: 1,
};
