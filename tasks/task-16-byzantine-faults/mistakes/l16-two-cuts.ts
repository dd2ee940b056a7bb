import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-TWO-CUTS',
  title: 'the links are listed in separate cut steps, although each cut replaces the previous one',
  fix: 'List all four links in one cut: both directions between each proposer and the correct acceptor that it must not reach.',
  step: 4,
};
