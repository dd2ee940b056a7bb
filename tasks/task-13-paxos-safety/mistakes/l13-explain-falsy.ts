import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAIN-FALSY',
  title: 'a reported vote for null or another falsy value does not count as forcing the value',
  fix: 'Test acceptedN, never acceptedV. Only a null acceptedN means that the acceptor has not voted.',
  step: 4,
};
